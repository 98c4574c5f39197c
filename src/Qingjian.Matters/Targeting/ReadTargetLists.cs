using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Targeting;

/// <summary>Reads target lists: their enterprises, what the visits found, and a repeat of the random draw for verification.</summary>
internal static class ReadTargetLists
{
    internal sealed record Row(
        string Id,
        string Division,
        string Number,
        int Size,
        int ByLot,
        string Seed,
        string MadeByName,
        DateTimeOffset MadeAt,
        TargetListState State
    );

    /// <param name="Found">Null until its officers have reported back.</param>
    internal sealed record Visit(string Id, string Number, TaskState State, bool? Found);

    internal sealed record Pick(
        string EnterpriseId,
        string Name,
        PickWay Way,
        int Place,
        FindChance Chance,
        IReadOnlyList<TargetReason> Reasons,
        Visit? Task,
        string? LeftFor
    );

    /// <param name="Pool">How many it was drawn from.</param>
    /// <param name="DrawnAlike">True when repeating the draw from the seed and the pool selects the same enterprises.</param>
    /// <param name="Withheld">The number of the list's enterprises that are hidden from the caller until they have been visited.</param>
    internal sealed record Picked(IReadOnlyList<Pick> Picks, int Pool, bool DrawnAlike, int Withheld);

    public static readonly ListDefinition<TargetList, Row> Definition = new("检查名单", Permission.ReadReports, list => list.MadeAt)
    {
        SearchNumbers = [each => each.Number],
        ["number"] = new("名单", 34),
        ["state"] = new("状态"),
        ["size"] = new("企业（家）"),
        ["byLot"] = new("其中随机（家）", 20),
        ["madeByName"] = new("生成人", 16),
        ["madeAt"] = new("生成时间"),
    };

    public static void Map(RouteGroupBuilder lists)
    {
        lists.MapGet("/{id}/picks", ListPicks).Requires(Permission.ReadReports).WithSummary("检查名单上的企业及检查结果");
        lists.MapGet("/{id}/pool", DownloadPool).Requires(Permission.ReadReports).WithSummary("下载检查名单抽取的核验文件");
    }

    private static async Task<Outcome<Picked>> ListPicks(string id, MattersDb db, CancellationToken ct)
    {
        if (await FindListAndPool(id, db, ct) is not var (list, pool))
            return Refusal.NotFound;
        var picks = await db.Set<TargetPick>()
            .Where(pick => pick.ListId == id)
            .OrderBy(pick => pick.Place)
            .Select(pick => new Pick(
                pick.EnterpriseId,
                pick.Name,
                pick.Way,
                pick.Place,
                pick.Chance,
                pick.Reasons,
                db.Tasks.Where(task => task.Id == pick.TaskId).Select(task => new Visit(task.Id, task.Number, task.State, task.Found)).FirstOrDefault(),
                pick.LeftFor
            ))
            .ToListAsync(ct);
        if (IsWithheldAsPlan(list, db))
            picks.Clear();
        db.RecordTaskReads(picks.Select(pick => pick.Task?.Id).OfType<string>());
        var drawn = await QueryAllPicks(id, db).Where(pick => pick.Way == PickWay.Lot).Select(pick => pick.EnterpriseId).ToHashSetAsync(ct);
        return new Picked(picks, pool.Members.Count, drawn.SetEquals(list.DrawLot(pool.Members)), list.Size - picks.Count);
    }

    // Downloads the pool, one line per enterprise exactly as it is hashed, so that anyone with the file can repeat the draw.
    private static async Task<Outcome<FileContentHttpResult>> DownloadPool(string id, MattersDb db, CancellationToken ct)
    {
        if (await FindListAndPool(id, db, ct) is not var (list, pool))
            return Refusal.NotFound;
        var withheld = db.WithheldVisits().Select(visit => visit.ObjectId);
        if (IsWithheldAsPlan(list, db) || await QueryAllPicks(id, db).AnyAsync(pick => withheld.Contains(pick.TaskId!), ct))
            return Refusal.Of("pool-withheld", "名单上的企业尚未查完。在此之前，抽取范围只对负责派发的人员和局领导开放。");
        var lines = string.Concat(pool.Members.Select(firm => $"{list.Seed}:{firm}\n"));
        return TypedResults.File(Encoding.UTF8.GetBytes(lines), "text/plain", $"{list.Number}抽取范围.txt");
    }

    private static IQueryable<TargetPick> QueryAllPicks(string id, MattersDb db) => db.Set<TargetPick>().EvenWithheld().Where(pick => pick.ListId == id);

    // A list that has not been started has no tasks yet, so the whole list is withheld as a plan of visits.
    private static bool IsWithheldAsPlan(TargetList list, MattersDb db) => list.State == TargetListState.Made && !db.Caller.SeesPlannedVisits;

    private static async Task<(TargetList List, TargetPool Pool)?> FindListAndPool(string id, MattersDb db, CancellationToken ct) =>
        await db.Set<TargetList>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } list
        && await db.Set<TargetPool>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } pool
            ? (list, pool)
            : null;
}
