using static Qingjian.Monitoring.Line.Outages.OutageState;

namespace Qingjian.Monitoring.Line.Outages;

internal static class OutageLife
{
    public static readonly Life<Outage, OutageState> Table = new Life<Outage, OutageState>("outage", "平台中断")
        .Act<RuleOnOutage, ReasonRequest>("disown", "认定为非平台原因", Permission.ManageMonitors, Way.From(Ours).To(NotOurs))
        .Act<RuleOnOutage, ReasonRequest>("own", "改回平台原因", Permission.ManageMonitors, Way.From(NotOurs).To(Ours))
        .Act<CorrectOutage, CorrectOutage.Request>("change", "修改起止时间", Permission.ManageMonitors, Way.From(Ours))
        .Act<WithdrawOutage, ReasonRequest>("withdraw", "撤回登记", Permission.ManageMonitors, Way.From(Ours, NotOurs).To(Withdrawn))
        .House<EndOutage, EndOutage.Until>("end", "恢复", Way.From(Ours, NotOurs));
}
