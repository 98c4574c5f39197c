namespace Qingjian.Monitoring.Ingestion.Forwarding;

internal static class RelayStateMachine
{
    private static readonly Transition<RelayState> Kept = Transition.From(RelayState.Running, RelayState.Paused);

    public static readonly StateMachine<Relay, RelayState> Table = new StateMachine<Relay, RelayState>("relay", "数据转发")
        .UserAction<EmptyRequest>("resume", "恢复转发", Permission.ManageMonitors, Transition.From(RelayState.Paused).To(RelayState.Running))
        .UserAction<ChangeRelay, RelayTerms>("change", "修改", Permission.ManageMonitors, Kept)
        .UserAction<ResendSpan, ResendSpan.Request>("resend", "补发", Permission.ManageMonitors, Transition.From(RelayState.Running))
        .UserAction<StopResending, EmptyRequest>("stop-resending", "停止补发", Permission.ManageMonitors, Kept)
        .UserAction<ReasonRequest>("pause", "暂停", Permission.ManageMonitors, Transition.From(RelayState.Running).To(RelayState.Paused))
        .UserAction<ReasonRequest>("end", "停用", Permission.ManageMonitors, Kept.To(RelayState.Ended));
}
