using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Rectification;

namespace Qingjian.Cases.Ordinary;

/// <summary>The problems recorded on the visits from which a case arose. A problem that is the subject of the case is not handled separately.</summary>
internal static class CaseProblems
{
    /// <param name="FollowsCase">Whether closing the case also closes the problem.</param>
    internal sealed record OpenProblem(string Id, string Number, ProblemState State, bool FollowsCase);

    public static async Task<List<OpenProblem>> Open(MattersDb db, Case caseFile, CancellationToken ct)
    {
        var all = await Of(db, caseFile).AsNoTracking().ToListAsync(ct);
        var settled = Settles(caseFile) ? Same(caseFile, all) : [];
        return
        [
            .. all.Where(each => each.State != ProblemState.Closed).Select(each => new OpenProblem(each.Id, each.Number, each.State, settled.Contains(each))),
        ];
    }

    /// <summary>Hands the matching problems to the case when a case based on these tasks is proposed.</summary>
    public static async Task<Refusal?> Take(MattersDb db, Case caseFile, List<string?> taskIds, UnitOfWork work)
    {
        foreach (var problem in Same(caseFile, await Listed(db).Where(each => taskIds.Contains(each.TaskId)).ToListAsync(work.Cancellation)))
            if (await work.RunAction<Problem, LeaveToCase, LeaveToCase.Whether>(problem, new(Taken: true)) is { } why)
                return why;
        return null;
    }

    /// <summary>Closes the settled problems when the case is closed, and releases the others.</summary>
    public static async Task<Refusal?> Submit(CaseWork work)
    {
        var caseFile = work.Case;
        var mending = caseFile.Rectification is { Finding: { } found, ReinspectedOn: { } day } order
            ? $"经{order.ReinspectedByName}于{BeijingTime.InChinese(day)}复查：{found.InChinese()}。责令改正的事项：{order.Content}"
            : null;
        foreach (var problem in Settles(caseFile) ? Same(caseFile, await Of(work.Db, caseFile).ToListAsync(work.Cancellation)) : [])
            if (await work.RunAction<Problem, CloseWithCase, CloseWithCase.Ended>(problem, new(caseFile.Number, mending)) is { } why)
                return why;
        return await Release(work);
    }

    /// <summary>The case has ended without settling these problems, so they become to-dos again.</summary>
    public static async Task<Refusal?> Release(CaseWork work)
    {
        foreach (var problem in (await Of(work.Db, work.Case).ToListAsync(work.Cancellation)).FindAll(each => each is { InCase: true, State: not ProblemState.Closed }))
            if (await work.RunAction<Problem, LeaveToCase, LeaveToCase.Whether>(problem, new(Taken: false)) is { } why)
                return why;
        return null;
    }

    // The last re-inspection decides. Without one, only a decision that was carried out ends the matter.
    private static bool Settles(Case caseFile) =>
        caseFile.Rectification?.Finding is { } found ? found is ReinspectionFinding.Corrected or ReinspectionFinding.Stopped : caseFile.Decision is not null;

    // Selects the problems that the case covers, which may be only some of the findings.
    private static List<Problem> Same(Case caseFile, List<Problem> all) =>
        caseFile is { FirmCaseId: null, OriginalId: null }
            ? all.FindAll(each =>
                each.MayFollowCase()
                && (all.Count == 1 || caseFile.AllFacts().Contains(FoundFacts.WithoutLead(each.Matter).TrimEnd('。', '；'), StringComparison.Ordinal))
            )
            : [];

    private static IQueryable<Problem> Listed(MattersDb db) => db.Set<Problem>().Where(each => each.TaskId != null && each.State != ProblemState.Withdrawn);

    private static IOrderedQueryable<Problem> Of(MattersDb db, Case caseFile)
    {
        var visited = db.Clues.Where(clue => clue.CaseId == caseFile.Id).Select(clue => clue.TaskId);
        return Listed(db).Where(each => visited.Contains(each.TaskId)).OrderBy(each => each.Number);
    }
}
