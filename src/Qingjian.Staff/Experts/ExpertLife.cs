namespace Qingjian.Staff.Experts;

internal static class ExpertLife
{
    public static readonly Life<Expert, ExpertState> Table = new Life<Expert, ExpertState>("expert", "专家")
        .UserAction<AmendExpert, AmendExpert.Request>("amend", "修改", Permission.KeepStaffFiles, Way.From(ExpertState.Listed))
        .UserAction<ReasonRequest>("retire", "出库", Permission.KeepStaffFiles, Way.From(ExpertState.Listed).To(ExpertState.Retired))
        .UserAction<ReasonRequest>("relist", "重新入库", Permission.KeepStaffFiles, Way.From(ExpertState.Retired).To(ExpertState.Listed));
}
