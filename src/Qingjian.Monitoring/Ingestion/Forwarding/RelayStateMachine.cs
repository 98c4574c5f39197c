namespace Qingjian.Monitoring.Ingestion.Forwarding;

internal static class RelayStateMachine
{
    private static readonly Transition<RelayState> RunningOrPaused = Transition.From(RelayState.Running, RelayState.Paused);

    public static readonly StateMachine<Relay, RelayState> Table = new StateMachine<Relay, RelayState>("relay", "数据转发")
        .UserAction<EmptyRequest>("resume", "恢复转发", Permission.ManageMonitors, Transition.From(RelayState.Paused).To(RelayState.Running))
        .UserAction<ChangeRelay, RelayTerms>("change", "修改", Permission.ManageMonitors, RunningOrPaused)
        .UserAction<ResendSpan, ResendSpan.Request>("resend", "补发", Permission.ManageMonitors, Transition.From(RelayState.Running))
        .UserAction<StopResending, EmptyRequest>("stop-resending", "停止补发", Permission.ManageMonitors, RunningOrPaused)
        .UserAction<ReasonRequest>("pause", "暂停", Permission.ManageMonitors, Transition.From(RelayState.Running).To(RelayState.Paused))
        .UserAction<ReasonRequest>("end", "停用", Permission.ManageMonitors, RunningOrPaused.To(RelayState.Ended));
}
