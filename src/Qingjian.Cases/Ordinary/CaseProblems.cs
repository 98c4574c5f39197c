using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Rectification;

namespace Qingjian.Cases.Ordinary;

/// <summary>The problems recorded on the visits from which a case arose. A problem that is the subject of the case is not handled separately.</summary>
internal static class CaseProblems
{
    /// <param name="FollowsCase">Whether closing the case also closes the problem.</param>
    internal sealed record OpenProblem(string Id, string Number, ProblemState State, bool FollowsCase);

    public static async Task<List<OpenProblem>> ListOpen(MattersDb db, Case caseFile, CancellationToken ct)
    {
        var all = await QueryForCase(db, caseFile).AsNoTracking().ToListAsync(ct);
        var settled = SettlesProblems(caseFile) ? SelectCovered(caseFile, all) : [];
        return
        [
            .. all.Where(each => each.State != ProblemState.Closed).Select(each => new OpenProblem(each.Id, each.Number, each.State, settled.Contains(each))),
        ];
    }

    /// <summary>Hands the matching problems to the case when a case based on these tasks is proposed.</summary>
    public static async Task<Refusal?> LinkToCase(MattersDb db, Case caseFile, List<string?> taskIds, UnitOfWork work)
    {
        foreach (
            var problem in SelectCovered(caseFile, await QueryVisitProblems(db).Where(each => taskIds.Contains(each.TaskId)).ToListAsync(work.Cancellation))
        )
            if (await work.RunAction<Problem, LeaveToCase, LeaveToCase.Takeover>(problem, new(Taken: true)) is { } why)
                return why;
        return null;
    }

    /// <summary>Closes the settled problems when the case is closed, and releases the others.</summary>
    public static async Task<Refusal?> CloseSettled(CaseWork work)
    {
        var caseFile = work.Case;
        var rectificationText = caseFile.Rectification is { Finding: { } finding, ReinspectedOn: { } day } order
            ? $"经{order.ReinspectedByName}于{BeijingTime.InChinese(day)}复查：{finding.InChinese()}。责令改正的事项：{order.Content}"
            : null;
        foreach (var problem in SettlesProblems(caseFile) ? SelectCovered(caseFile, await QueryForCase(work.Db, caseFile).ToListAsync(work.Cancellation)) : [])
            if (await work.RunAction<Problem, CloseWithCase, CloseWithCase.ClosedCase>(problem, new(caseFile.Number, rectificationText)) is { } why)
                return why;
        return await ReleaseFromCase(work);
    }

    /// <summary>The case has ended without settling these problems, so they become to-dos again.</summary>
    public static async Task<Refusal?> ReleaseFromCase(CaseWork work)
    {
        foreach (
            var problem in (await QueryForCase(work.Db, work.Case).ToListAsync(work.Cancellation)).FindAll(each =>
                each is { InCase: true, State: not ProblemState.Closed }
            )
        )
            if (await work.RunAction<Problem, LeaveToCase, LeaveToCase.Takeover>(problem, new(Taken: false)) is { } why)
                return why;
        return null;
    }

    // The last re-inspection decides. Without one, only a decision that was carried out ends the matter.
    private static bool SettlesProblems(Case caseFile) =>
        caseFile.Rectification?.Finding is { } finding
            ? finding is ReinspectionFinding.Corrected or ReinspectionFinding.Stopped
            : caseFile.Decision is not null;

    // Selects the problems that the case covers, which may be only some of the findings.
    private static List<Problem> SelectCovered(Case caseFile, List<Problem> all) =>
        caseFile is { FirmCaseId: null, OriginalId: null }
            ? all.FindAll(each =>
                each.MayFollowCase()
                && (all.Count == 1 || caseFile.AllFacts().Contains(FoundFacts.WithoutLead(each.Matter).TrimEnd('。', '；'), StringComparison.Ordinal))
            )
            : [];

    private static IQueryable<Problem> QueryVisitProblems(MattersDb db) =>
        db.Set<Problem>().Where(each => each.TaskId != null && each.State != ProblemState.Withdrawn);

    private static IOrderedQueryable<Problem> QueryForCase(MattersDb db, Case caseFile)
    {
        var taskIds = db.Clues.Where(clue => clue.CaseId == caseFile.Id).Select(clue => clue.TaskId);
        return QueryVisitProblems(db).Where(each => taskIds.Contains(each.TaskId)).OrderBy(each => each.Number);
    }
}
