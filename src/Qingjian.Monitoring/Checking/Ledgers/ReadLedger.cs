namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>The history of an outlet's day: what was entered and corrected, and what each balance came to.</summary>
internal static class ReadLedger
{
    /// <param name="Said">The figures in Chinese.</param>
    internal sealed record Line(string Id, string Said, string MadeBy, string MadePost, DateTimeOffset MadeAt, string? Reason, DateTimeOffset? SupersededAt);

    internal sealed record Balance(string Id, BalanceState State, string Say, DateTimeOffset CountedAt, DateTimeOffset? SupersededAt);

    /// <param name="Lines">Newest first.</param>
    /// <param name="Balances">Newest first.</param>
    internal sealed record History(IReadOnlyList<Line> Lines, IReadOnlyList<Balance> Balances);

    public static void Map(RouteGroupBuilder ledgers) => ledgers.MapGet("/history", Handle).Requires(Permission.ReadReadings).WithSummary("生产台账的更正记录");

    private static async Task<Ok<History>> Handle(string outletId, DateOnly day, MonitoringDb db, CancellationToken ct)
    {
        var rows = await db.Set<LedgerDay>()
            .AsNoTracking()
            .Where(row => row.OutletId == outletId && row.Day == day)
            .OrderByDescending(row => row.MadeAt)
            .ToListAsync(ct);
        var balances = await db.Set<BalanceDay>()
            .AsNoTracking()
            .Where(row => row.OutletId == outletId && row.Day == day)
            .OrderByDescending(row => row.CountedAt)
            .ToListAsync(ct);
        return TypedResults.Ok(
            new History(
                [.. rows.Select(row => new Line(row.Id, row.Figures.InChinese, row.MadeBy, row.MadePost, row.MadeAt, row.Reason, row.SupersededAt))],
                [.. balances.Select(row => new Balance(row.Id, row.State, row.DescribeFor(db.Caller), row.CountedAt, row.SupersededAt))]
            )
        );
    }
}
