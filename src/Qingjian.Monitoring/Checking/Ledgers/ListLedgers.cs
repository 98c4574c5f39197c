namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>台账 as a list: the rows in force, with what their balance came to. The enterprise sees its own, officers those of their area.</summary>
internal static class ListLedgers
{
    /// <param name="OutletId">One outlet.</param>
    /// <param name="EnterpriseId">One enterprise.</param>
    internal sealed record Filter(string? OutletId = null, string? EnterpriseId = null);

    /// <param name="Reason">Why it was corrected; null for a first entry.</param>
    /// <param name="Balance">What the balance of the day came to; null before it was made.</param>
    internal sealed record Row(
        string Id,
        long Version,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string OutletId,
        string OutletName,
        Medium Medium,
        DateOnly Day,
        decimal? CoalTonnes,
        decimal? SulfurPercent,
        decimal? EfficiencyPercent,
        decimal? WaterIn,
        decimal? DemandIn,
        string Note,
        string MadeBy,
        DateTimeOffset MadeAt,
        string? Reason,
        BalanceState? Balance,
        string? Say
    );

    private static readonly ListDefinition<LedgerDay, Row> Definition = new(
        "生产台账",
        Permission.ReadReadings,
        ("ledger.export", "ledger", "list"),
        QueryLedgers
    )
    {
        Topic = "ledgers",
        ToRows = Views,
        SearchTexts = [row => row.EnterpriseName, row => row.OutletName, row => row.MadeBy],
        DivisionOf = row => row.Division,
        Sort = "-day",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["day"] = row => row.Day,
            ["enterpriseName"] = row => row.EnterpriseName,
            ["madeAt"] = row => row.MadeAt,
        },
        Tabs = new Tabs<LedgerDay, Medium>(row => row.Medium),
        ["enterpriseName"] = new("企业", 29),
        ["outletName"] = new("排放口", 20),
        ["day"] = new("日期"),
        ["coalTonnes"] = new("燃煤量（t）", 15) { EmptyText = "不适用" },
        ["sulfurPercent"] = new("全硫分（%）", 14) { EmptyText = "不适用" },
        ["efficiencyPercent"] = new("脱硫效率（%）", 16) { EmptyText = "不适用" },
        ["waterIn"] = new("进水量（m³）", 15) { EmptyText = "不适用" },
        ["demandIn"] = new("进水化学需氧量（mg/L）", 25) { EmptyText = "不适用" },
        ["balance"] = new("衡算", row => (object?)row.Balance ?? new ColouredLabel("未衡算"), 15) { FormatAs = CellKind.State },
        ["say"] = new("衡算过程", 60) { Hidden = true },
        ["madeBy"] = new("填报人", 16),
        ["madeAt"] = new("填报时间"),
        ["reason"] = new("更正理由", 23) { EmptyText = "未更正", Hidden = true },
        ["note"] = new("备注", 20) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder ledgers) => Definition.Map<Filter>(ledgers);

    private static async Task<List<Row>> Views(MonitoringDb db, IReadOnlyList<LedgerDay> rows, CancellationToken ct)
    {
        if (rows.Count == 0)
            return [];
        var (outlets, first, last) = (rows.Select(row => row.OutletId).Distinct().ToList(), rows.Min(row => row.Day), rows.Max(row => row.Day));
        var balances = await db.Set<BalanceDay>()
            .AsNoTracking()
            .Where(each => outlets.Contains(each.OutletId) && each.Day >= first && each.Day <= last && each.SupersededAt == null)
            .ToDictionaryAsync(each => (each.OutletId, each.Day), ct);
        return [.. rows.Select(row => View(row, balances.GetValueOrDefault((row.OutletId, row.Day)), db.Caller))];
    }

    private static Row View(LedgerDay l, BalanceDay? balance, Caller reader) =>
        new(
            l.Id,
            l.Version,
            l.EnterpriseId ?? "",
            l.EnterpriseName,
            l.Division,
            l.OutletId,
            l.OutletName,
            l.Medium,
            l.Day,
            l.CoalTonnes,
            l.SulfurPercent,
            l.EfficiencyPercent,
            l.WaterIn,
            l.DemandIn,
            l.Note,
            l.MadeBy,
            l.MadeAt,
            l.Reason,
            balance?.State,
            balance?.DescribeFor(reader)
        );

    private static IQueryable<LedgerDay> QueryLedgers(MonitoringDb db, ListQuery query, Filter filter) =>
        db.Set<LedgerDay>()
            .AsNoTracking()
            .Where(row => row.SupersededAt == null)
            .Between(query, row => row.Day)
            .WhereEquals(row => row.OutletId, filter.OutletId)
            .WhereEquals(row => row.EnterpriseId, filter.EnterpriseId);
}
