using static Qingjian.Monitoring.Line.Outages.OutageState;

namespace Qingjian.Monitoring.Line.Outages;

internal static class OutageLife
{
    public static readonly Life<Outage, OutageState> Table = new Life<Outage, OutageState>("outage", "平台中断")
        .UserAction<RuleOnOutage, ReasonRequest>("disown", "认定为非平台原因", Permission.ManageMonitors, Way.From(Ours).To(NotOurs))
        .UserAction<RuleOnOutage, ReasonRequest>("own", "改回平台原因", Permission.ManageMonitors, Way.From(NotOurs).To(Ours))
        .UserAction<CorrectOutage, CorrectOutage.Request>("change", "修改起止时间", Permission.ManageMonitors, Way.From(Ours))
        .UserAction<WithdrawOutage, ReasonRequest>("withdraw", "撤回登记", Permission.ManageMonitors, Way.From(Ours, NotOurs).To(Withdrawn))
        .SystemAction<EndOutage, EndOutage.Until>("end", "恢复", Way.From(Ours, NotOurs));
}
