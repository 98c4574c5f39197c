using static Qingjian.Cases.Discretion.Tables.OwnTableState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Discretion.Tables;

internal static class OwnTableStateMachine
{
    public static readonly StateMachine<OwnTable, OwnTableState> Table = new StateMachine<OwnTable, OwnTableState>("discretion-table", "裁量表")
        .UserAction<ConfirmTable, ConfirmTable.Request>("confirm", "核对原文并确认", Permission.ReadDrafts, From(Drafted).To(Confirmed))
        .UserAction<AmendTable, AmendTable.Request>("amend", "更正适用范围", Permission.ReadDrafts, From(Drafted, Confirmed).To(Drafted))
        .UserAction<ReasonRequest>("reject", "不予确认", Permission.ConfirmRules, From(Drafted).To(Dropped))
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.DispatchTasks, From(Drafted).To(Dropped))
        .UserAction<ReasonRequest>("retire", "停用", Permission.ConfirmRules, From(Confirmed).To(Retired));
}
