using Qingjian.Judgement;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>The incineration plants of the caller's area with what matters today.</summary>
internal static class ListPlants
{
    /// <param name="Low">Most low slots of a furnace today.</param>
    /// <param name="AccountLevel">Highest warning of an account: 0, 50, 80, 100.</param>
    /// <param name="Condition">As on the map of sources, so that an open order of an earlier day shows; null where nothing is known.</param>
    internal sealed record Row(
        string Id,
        string EnterpriseName,
        string Division,
        string DivisionName,
        int Furnaces,
        int Live,
        int Low,
        int Allowed,
        int AccountLevel,
        int ExceedanceDays,
        int Over,
        SourceCondition? Condition
    );

    private static readonly ListDefinition<Row, Row> Definition = new("焚烧厂", Permission.ReadReadings, ("incineration.export", "plant", "list"), LoadPage)
    {
        DivisionOf = row => row.Division,
        SourceAppliesFilters = true,
        Topic = "readings",
        Sort = "-low",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["low"] = row => row.Low,
            ["enterpriseName"] = row => row.EnterpriseName,
            ["accountLevel"] = row => row.AccountLevel,
            ["exceedanceDays"] = row => row.ExceedanceDays,
            ["over"] = row => row.Over,
        },
        ["enterpriseName"] = new("焚烧厂", 37),
        ["divisionName"] = new("行政区", 20),
        ["condition"] = new("当前状况", row => row.Condition is { } now ? new ColouredLabel(now.Word, Enum.Parse<Tone>(now.Tone, ignoreCase: true)) : null, 14)
        {
            FormatAs = CellKind.State,
            EmptyText = "无数据",
        },
        ["furnaces"] = new("焚烧炉", 10) { Hidden = true },
        ["live"] = new("炉温在线", 16),
        ["low"] = new("今日低温次数（最多的炉）", 20),
        ["accountLevel"] = new("豁免时长已用（%档）", 19),
        ["over"] = new("今日均值高于限值的因子", 19),
        ["exceedanceDays"] = new("本月超标天数", 19),
    };

    public static void Map(RouteGroupBuilder incineration) => Definition.Map(incineration, "/plants");

    // Does its own paging, because plants with equal values are ordered by their conditions, then by their names.
    private static async Task<Page<Row>> LoadPage(
        ListQuery query,
        WatchPlant watch,
        IEnumerable<ISourceConditions> sourceConditions,
        ISources sources,
        Rulebook book,
        MonitoringDb db,
        CancellationToken ct
    )
    {
        var day = db.Today;
        var area = string.IsNullOrEmpty(query.Division) ? "" : DivisionScope.Prefix(query.Division);
        var plants = (await sources.DutiesOf(await sources.OutletsUnder(standard => book.MarksOn([standard], day)?.Incineration is not null, ct), day, ct))
            .Values.Where(duty =>
                duty.Outlet.Division.StartsWith(area, StringComparison.Ordinal)
                && query.Matches(duty.Outlet.EnterpriseName)
                && book.MarksOn([.. duty.Standards.Select(standard => standard.StandardNo)], day)?.Incineration is not null
            )
            .Select(duty => duty.Outlet.EnterpriseId)
            .Distinct()
            .ToList();
        var (rows, conditions) = (new List<Row>(), await sourceConditions.FindWorst(plants, ct));
        foreach (var plant in plants)
            if (await watch.BuildPlantView(plant, day, ct) is { } view)
                rows.Add(
                    new(
                        view.EnterpriseId,
                        view.EnterpriseName,
                        view.Division,
                        view.DivisionName,
                        view.Furnaces.Count,
                        view.Furnaces.Count(furnace => furnace.Celsius is not null),
                        view.Furnaces.Max(furnace => furnace.Low),
                        view.Furnaces.Max(furnace => furnace.Allowed),
                        view.Furnaces.SelectMany(furnace => furnace.Accounts).Select(account => account.Level).DefaultIfEmpty(0).Max(),
                        view.ExceedanceDays,
                        view.Furnaces.Sum(furnace => furnace.Pollutants.Count(factor => factor.Over)),
                        conditions.GetValueOrDefault(plant)
                    )
                );
        var down = query.Sort?.StartsWith('-') ?? true;
        var key = (Definition.SortKeys.GetValueOrDefault(query.Sort?.TrimStart('-') ?? "") ?? Definition.SortKeys["low"]).Compile();
        return (down ? rows.OrderByDescending(key) : rows.OrderBy(key))
            .ThenByDescending(row => row.Condition?.Weight)
            .ThenBy(row => row.EnterpriseName, StringComparer.Ordinal)
            .ToList()
            .ToPage(query);
    }
}
