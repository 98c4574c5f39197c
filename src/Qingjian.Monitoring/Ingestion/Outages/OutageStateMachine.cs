using static Qingjian.Monitoring.Ingestion.Outages.OutageState;

namespace Qingjian.Monitoring.Ingestion.Outages;

internal static class OutageStateMachine
{
    public static readonly StateMachine<Outage, OutageState> Table = new StateMachine<Outage, OutageState>("outage", "平台中断")
        .UserAction<RuleOnOutage, ReasonRequest>("disown", "认定为非平台原因", Permission.ManageMonitors, Transition.From(Ours).To(NotOurs))
        .UserAction<RuleOnOutage, ReasonRequest>("own", "改回平台原因", Permission.ManageMonitors, Transition.From(NotOurs).To(Ours))
        .UserAction<CorrectOutage, CorrectOutage.Request>("change", "修改起止时间", Permission.ManageMonitors, Transition.From(Ours))
        .UserAction<WithdrawOutage, ReasonRequest>("withdraw", "撤回登记", Permission.ManageMonitors, Transition.From(Ours, NotOurs).To(Withdrawn))
        .SystemAction<EndOutage, EndOutage.Until>("end", "恢复", Transition.From(Ours, NotOurs));
}
