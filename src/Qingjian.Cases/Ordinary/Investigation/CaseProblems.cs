using Qingjian.Matters.Rectification;

namespace Qingjian.Cases.Ordinary;

/// <summary>The problems that were listed on the visits that a case came from.</summary>
internal static class CaseProblems
{
    /// <param name="FollowsCase">Closing the case submits it for 销号, with the result of the case's re-inspection.</param>
    internal sealed record OpenProblem(string Id, string Number, ProblemState State, bool FollowsCase);

    public static async Task<List<OpenProblem>> Open(MattersDb db, Case file, CancellationToken stop)
    {
        var all = await Of(db, file).AsNoTracking().ToListAsync(stop);
        var settled = Settled(file, all) is not null;
        return [.. all.Where(each => each.State != ProblemState.Closed).Select(each => new OpenProblem(each.Id, each.Number, each.State, settled))];
    }

    public static async Task<Refusal?> Submit(CaseWork work)
    {
        var all = await Of(work.Db, work.Case).ToListAsync(work.Stop);
        return Settled(work.Case, all) is { } order ? await work.Along<Problem, FollowOrder, FollowOrder.Ordered>(all[0], order) : null;
    }

    // Of several problems nothing says which the order was about, and one that was handed out has a demand of its own.
    private static FollowOrder.Ordered? Settled(Case file, List<Problem> all) =>
        all is [{ State: ProblemState.Listed, AssignedIn: null }]
        && file.Rectification is { Finding: ReinspectionFinding.Corrected, ReinspectedOn: { } day } order
            ? new($"案件{file.Number}", order.Content, order.Due, false, day, order.ReinspectedByName)
            : null;

    private static IOrderedQueryable<Problem> Of(MattersDb db, Case file)
    {
        var visited = db.Clues.Where(clue => clue.CaseId == file.Id).Select(clue => clue.TaskId);
        var listed = db.Set<Problem>().Where(each => each.TaskId != null && visited.Contains(each.TaskId) && each.State != ProblemState.Withdrawn);
        return listed.OrderBy(each => each.Number);
    }
}
