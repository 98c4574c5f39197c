using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Redress;

/// <summary>重新调查 after a revocation: report, review, notice and hearing are gone through anew. Their earlier papers stay on the file.</summary>
internal sealed class Reinvestigate(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    /// <summary>Begins the new investigation, with a new decision deadline counted from the given Beijing day.</summary>
    public static Task Begin(CaseWork work, DateOnly from)
    {
        var caseFile = work.Case;
        caseFile.ReturnedReport = caseFile.Report;
        (caseFile.Report, caseFile.Review, caseFile.Notice, caseFile.Defence, caseFile.Hearing, caseFile.LegalReview, caseFile.Discussion) = (
            null,
            null,
            null,
            null,
            null,
            null,
            null
        );
        (caseFile.Extension, caseFile.Closing, caseFile.SentBack) = (null, null, true);
        return work.StartClock("decision", from);
    }

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        await Begin(work, work.Today);
        return null;
    }
}
