using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Beside;
using static Qingjian.Cases.Measures.Preservations.PreservationState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Cases.Measures.Preservations;

internal static class PreservationLife
{
    public static readonly Life<Preservation, PreservationState> Table = new Life<Preservation, PreservationState>("preservation", "先行登记保存")
        .AllSingly("先行登记保存须逐件办理。")
        .Act<ApprovePreservation, Ticked>("approve", "批准", Permission.DecideCases, From(Proposed, Unapproved).Or(Approved, Kept))
        .Act<RefusePreservation, Ticked>("refuse", "不予批准", Permission.DecideCases, From(Proposed, Unapproved).Or(Dropped, Disposed))
        .Act<KeepEvidence, KeepEvidence.Request>("keep", "实施登记保存", Permission.InvestigateCases, From(Proposed, Approved).Or(Unapproved, Kept))
        .Act<DisposeOfEvidence, DisposeOfEvidence.Request>("dispose", "作出处理", Permission.InvestigateCases, From(Kept).To(Disposed))
        .Act<ReasonRequest>("withdraw", "不再实施", Permission.DecideCases, From(Approved).To(Dropped))
        .Under("生态环境行政处罚办法第三十二条、第三十三条")
        .House<LapsePreservation, TimeUp>("lapse", "自动解除", From(Unapproved, Kept).To(Lapsed))
        .House<PreservationServed, PaperServed>("served", "文书送达", From(Enum.GetValues<PreservationState>()));
}
