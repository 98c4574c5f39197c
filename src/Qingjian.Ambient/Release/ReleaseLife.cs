using static Qingjian.Ambient.Release.DataReleaseState;

namespace Qingjian.Ambient.Release;

/// <summary>The life of a release.</summary>
internal static class ReleaseLife
{
    public static readonly Life<DataRelease, DataReleaseState> Table = new Life<DataRelease, DataReleaseState>("data-release", "统一发布")
        .Act<ExplainDifference, ExplainDifference.Request>("explain", "说明差异", Permission.WriteReports, Way.From(Drafted))
        .Act<SubmitRelease, Plain>("submit", "报批", Permission.WriteReports, Way.From(Drafted).To(Submitted))
        .Act<ApproveRelease, Plain>("approve", "批准发布", Permission.ApproveReports, Way.From(Submitted).To(Released))
        .Act<Reasoned>("send-back", "退回", Permission.ApproveReports, Way.From(Submitted).To(Drafted))
        .Act<Reasoned>("drop", "放弃", Permission.WriteReports, Way.From(Drafted).To(Withdrawn))
        .Act<Reasoned>("withdraw", "撤销发布", Permission.ApproveReports, Way.From(Released).To(Withdrawn));
}
