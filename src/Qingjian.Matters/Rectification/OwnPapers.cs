namespace Qingjian.Matters.Rectification;

/// <summary>The papers of a problem that are addressed to whoever must rectify it. Everyone who can see the problem, including its enterprise, may read
/// them.</summary>
internal static class OwnPapers
{
    // 移交 goes to another authority.
    private static readonly string[] AddressedCodes = ["PROBLEM", "PROBURGE", "PROBTALK", "PROBDELAY"];

    public static void Map(RouteGroupBuilder problems)
    {
        problems.MapGet("/{id}/papers", ListPapers).Requires(Permission.ReadOrders).WithSummary("问题的文书");
        problems.MapGet("/{id}/papers/{paper}", DownloadPaper).Requires(Permission.ReadOrders).WithSummary("下载问题的一份文书");
    }

    private static async Task<Outcome<List<PaperLink>>> ListPapers(string id, MattersDb db, CancellationToken ct) =>
        await db.Set<Problem>().AnyAsync(each => each.Id == id, ct)
            ? (await db.Papers(id, ct)).Where(each => AddressedCodes.Contains(each.Code)).ToList()
            : Refusal.NotFound;

    private static async Task<Outcome<FileContentHttpResult>> DownloadPaper(string id, string paper, MattersDb db, CancellationToken ct) =>
        await db.Set<Problem>().AnyAsync(each => each.Id == id, ct)
        && await db.Set<Paper>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == paper && each.OwnerId == id && AddressedCodes.Contains(each.Code), ct)
            is { } found
            ? await ReadPaper.LoadAsSent(db, found, ct)
            : Refusal.NotFound;
}
