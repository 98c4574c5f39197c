using static Qingjian.Monitoring.Supervision.Rejudging.VerdictChangeState;

namespace Qingjian.Monitoring.Supervision.Rejudging;

internal static class VerdictChangeStateMachine
{
    public static readonly StateMachine<VerdictChange, VerdictChangeState> Table = new StateMachine<VerdictChange, VerdictChangeState>(
        "verdict-change",
        "判定变更"
    )
        .UserAction<ReasonRequest>("review", "复核", Permission.CheckOrders, Transition.From(Open).To(Reviewed))
        .OneAtATime("涉及督办单，可能已经立案，请打开后逐件复核。", change => change.Orders.Count > 0)
        .UserAction<ReasonRequest>("reopen", "重新复核", Permission.CheckOrders, Transition.From(Reviewed).To(Open));
}
