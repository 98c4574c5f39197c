using static Qingjian.Matters.Help.Requests.HelpState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Help.Requests;

/// <summary>From the question to the answer or the visit.</summary>
internal static class HelpStateMachine
{
    public static readonly StateMachine<HelpRequest, HelpState> Table = new StateMachine<HelpRequest, HelpState>("help", "咨询帮扶", topic: "help-requests")
        .UserAction<AnswerHelp, AnswerHelp.Request>("answer", "答复", Permission.CheckOrders, From(Waiting).To(Answered))
        .UserAction<AgreeOnDay, AgreeOnDay.Request>("agree", "约定日期", Permission.CheckOrders, From(Waiting, Agreed).To(Agreed))
        .UserAction<RecordHelpVisit, RecordHelpVisit.Request>("hold", "登记帮扶", Permission.CheckOrders, From(Agreed).To(Held))
        .UserAction<ReasonRequest>("decline", "不予受理", Permission.CheckOrders, From(Waiting, Agreed).To(Declined))
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.AnswerOrders, From(Waiting, Agreed).To(Withdrawn));
}
