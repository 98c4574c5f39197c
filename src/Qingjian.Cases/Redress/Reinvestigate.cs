using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Redress;

/// <summary>重新调查 after a revocation: report, review, notice and hearing are gone through anew. Their earlier papers stay on the file.</summary>
internal sealed class Reinvestigate(CaseOffice office) : ActOnCase<Reasoned>(office)
{
    public static Task Begin(CaseWork work)
    {
        var file = work.Case;
        file.ReturnedReport = file.Report;
        (file.Report, file.Review, file.Notice, file.Defence, file.Hearing, file.LegalReview, file.Discussion) = (null, null, null, null, null, null, null);
        (file.Extension, file.Closing, file.SentBack) = (null, null, true);
        return work.Start("decision", work.Today);
    }

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Do(CaseWork work, Reasoned request)
    {
        await Begin(work);
        return null;
    }
}
