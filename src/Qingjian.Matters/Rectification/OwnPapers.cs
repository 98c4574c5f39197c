namespace Qingjian.Matters.Rectification;

/// <summary>The papers of a problem that are addressed to whoever is to mend it, for all who see the problem: its enterprise too.</summary>
internal static class OwnPapers
{
    // 移交 goes to another authority.
    private static readonly string[] Addressed = ["PROBLEM", "PROBURGE", "PROBTALK", "PROBDELAY"];

    public static void Map(RouteGroupBuilder problems)
    {
        problems.MapGet("/{id}/papers", List).Requires(Duty.ReadOrders);
        problems.MapGet("/{id}/papers/{paper}", Open).Requires(Duty.ReadOrders);
    }

    private static async Task<Results<Ok<List<PaperLink>>, ProblemHttpResult>> List(string id, MattersDb db, CancellationToken stop) =>
        await db.Set<Problem>().AnyAsync(each => each.Id == id, stop)
            ? TypedResults.Ok((await db.Papers(id, stop)).Where(each => Addressed.Contains(each.Code)).ToList())
            : Problems.NotFound();

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> Open(string id, string paper, MattersDb db, CancellationToken stop) =>
        await db.Set<Problem>().AnyAsync(each => each.Id == id, stop)
        && await db.Set<Paper>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == paper && each.OwnerId == id && Addressed.Contains(each.Code), stop)
            is { } found
            ? await ReadPaper.AsSent(db, found, stop)
            : Problems.NotFound();
}
