using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Rectification;

namespace Qingjian.Cases.Ordinary;

/// <summary>The problems that were listed on the visits that a case came from. One that is the finding of the case is no matter of its own.</summary>
internal static class CaseProblems
{
    /// <param name="FollowsCase">Closing the case closes it.</param>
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

    /// <summary>With the proposal of a case that rests on these tasks.</summary>
    public static async Task<Refusal?> Take(MattersDb db, Case caseFile, List<string?> taskIds, UnitOfWork work)
    {
        foreach (var problem in Same(caseFile, await Listed(db).Where(each => taskIds.Contains(each.TaskId)).ToListAsync(work.Cancellation)))
            if (await work.RunAction<Problem, LeaveToCase, LeaveToCase.Whether>(problem, new(Taken: true)) is { } why)
                return why;
        return null;
    }

    /// <summary>With the closing of the case.</summary>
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

    /// <summary>The case has ended without settling them, so they are to-dos again.</summary>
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

    // Of several findings the case may be about some only.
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
