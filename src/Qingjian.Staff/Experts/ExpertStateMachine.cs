namespace Qingjian.Staff.Experts;

internal static class ExpertStateMachine
{
    public static readonly StateMachine<Expert, ExpertState> Table = new StateMachine<Expert, ExpertState>("expert", "专家")
        .UserAction<AmendExpert, AmendExpert.Request>("amend", "修改", Permission.KeepStaffFiles, Transition.From(ExpertState.Listed))
        .UserAction<ReasonRequest>("retire", "出库", Permission.KeepStaffFiles, Transition.From(ExpertState.Listed).To(ExpertState.Retired))
        .UserAction<ReasonRequest>("relist", "重新入库", Permission.KeepStaffFiles, Transition.From(ExpertState.Retired).To(ExpertState.Listed));
}
