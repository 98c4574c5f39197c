namespace Qingjian.Monitoring.Line.Forwarding;

internal static class RelayLife
{
    private static readonly Way<RelayState> Kept = Way.From(RelayState.Running, RelayState.Paused);

    public static readonly Life<Relay, RelayState> Table = new Life<Relay, RelayState>("relay", "数据转发")
        .UserAction<EmptyRequest>("resume", "恢复转发", Permission.ManageMonitors, Way.From(RelayState.Paused).To(RelayState.Running))
        .UserAction<ChangeRelay, RelayTerms>("change", "修改", Permission.ManageMonitors, Kept)
        .UserAction<ResendSpan, ResendSpan.Request>("resend", "补发", Permission.ManageMonitors, Way.From(RelayState.Running))
        .UserAction<StopResending, EmptyRequest>("stop-resending", "停止补发", Permission.ManageMonitors, Kept)
        .UserAction<ReasonRequest>("pause", "暂停", Permission.ManageMonitors, Way.From(RelayState.Running).To(RelayState.Paused))
        .UserAction<ReasonRequest>("end", "停用", Permission.ManageMonitors, Kept.To(RelayState.Ended));
}
