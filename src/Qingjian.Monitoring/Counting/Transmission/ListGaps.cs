using Qingjian.Judgement;
using Qingjian.Judgement.Transmission;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>缺失时段: every interval of closed days for which an outlet has no values, with its cause.</summary>
internal static class ListGaps
{
    private const string Title = "缺失时段";

    /// <summary>One interval.</summary>
    /// <param name="Factors">Factors it is missing for; all assessed ones share it as a rule.</param>
    /// <param name="TooLate">Whether the values came after all, after the window of back-fill.</param>
    internal sealed record GapRow(
        string Id,
        string OutletId,
        string OutletName,
        string EnterpriseId,
        string EnterpriseName,
        string DivisionName,
        DateTimeOffset From,
        DateTimeOffset To,
        int Hours,
        IReadOnlyList<string> Factors,
        bool TooLate,
        string? CauseCode,
        string? Cause
    );

    /// <param name="OutletId">One outlet.</param>
    /// <param name="EnterpriseId">One enterprise.</param>
    internal sealed record Filter(string? OutletId = null, string? EnterpriseId = null);

    private sealed record FoundGap(
        string OutletId,
        string EnterpriseId,
        string Division,
        DateTime From,
        int Hours,
        IReadOnlyList<string> Factors,
        bool TooLate
    );

    private static readonly SortKeyMap<FoundGap> Orders = new("-from")
    {
        ["from"] = g => g.From,
        ["hours"] = g => g.Hours,
        ["enterpriseName"] = g => g.EnterpriseId,
    };

    private static readonly ListDefinition<GapRow, GapRow> Definition = new(
        Title,
        Permission.ReadReadings,
        ("transmission.gaps-export", "list", "gaps"),
        (ListQuery query, Filter filter, Gaps gaps, CancellationToken ct) => gaps.Page(query, filter, ct)
    )
    {
        BuildExportHead = ListRates.HeadOf(Title),
        Topic = "transmission",
        // The page is already cut and sorted, so these orders only declare which columns are sortable.
        Sort = "-from",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["from"] = g => g.From, ["hours"] = g => g.Hours },
        ["enterpriseName"] = new("企业", 31),
        ["outletName"] = new("排放口", 26),
        ["divisionName"] = new("行政区", 19),
        ["from"] = new("开始"),
        ["to"] = new("结束"),
        ["hours"] = new("小时数", 13),
        ["factors"] = new("因子", 27),
        ["cause"] = new("原因", 43),
    };

    public static void Map(RouteGroupBuilder transmission) => Definition.Map<Filter>(transmission, "/gaps");

    /// <summary>Finds the intervals in the kept cells; causes are looked up for the page that is shown.</summary>
    internal sealed class Gaps(MonitoringDb db, RateRows rates, ISources sources, IDivisions divisions, ExplainGaps explain, Rulebook book)
    {
        public async Task<Page<GapRow>> Page(ListQuery query, Filter filter, CancellationToken ct)
        {
            var (from, to) = await ListRates.ResolvePeriod(query, db, ct);
            var rows = rates
                .QueryDays(from, to, query.Division)
                .WhereEquals(row => row.OutletId, filter.OutletId)
                .WhereEquals(row => row.EnterpriseId, filter.EnterpriseId);
            // Complete days are skipped: only days with something missing are read.
            var days = await rows.Where(row => row.Received < row.Due)
                .Select(row => new
                {
                    row.OutletId,
                    row.EnterpriseId,
                    row.Division,
                    row.Day,
                    row.Cells,
                })
                .ToListAsync(ct);
            var allGaps = days.GroupBy(day => (day.OutletId, day.EnterpriseId, day.Division))
                .SelectMany(group =>
                    FindIntervals(group.OrderBy(day => day.Day).Select(day => (day.Day, day.Cells)))
                        .Select(each => new FoundGap(
                            group.Key.OutletId,
                            group.Key.EnterpriseId ?? "",
                            group.Key.Division,
                            each.From,
                            each.Hours,
                            each.Factors,
                            each.TooLate
                        ))
                )
                .ToList();
            var outlets = await sources.LoadOutlets([.. allGaps.Select(gap => gap.OutletId).Distinct()], ct);
            allGaps.RemoveAll(gap => !query.Matches(outlets.GetValueOrDefault(gap.OutletId)?.EnterpriseName, outlets.GetValueOrDefault(gap.OutletId)?.Name));
            var page = allGaps.AsQueryable().Sorted(query, Orders).ToList().ToPage(query);
            var items = new List<GapRow>();
            foreach (var gap in page.Items)
            {
                var outlet = outlets.GetValueOrDefault(gap.OutletId);
                var cause = gap.TooLate
                    ? new GapCause("too-late", "数据在补传时限之后到达，不计入补全")
                    : await explain.FindCause(gap.OutletId, gap.From, gap.Hours, ct);
                items.Add(
                    new(
                        $"{gap.OutletId}-{gap.From:yyyyMMddHH}-{gap.Factors[0]}",
                        gap.OutletId,
                        outlet is null ? "已注销的排放口" : $"{outlet.Code} {outlet.Name}",
                        gap.EnterpriseId,
                        outlet?.EnterpriseName ?? "已注销的企业",
                        divisions.NameOf(gap.Division),
                        BeijingTime.InstantOf(gap.From),
                        BeijingTime.InstantOf(gap.From.AddHours(gap.Hours)),
                        gap.Hours,
                        [.. gap.Factors.Select(code => book.FactorOn(code, DateOnly.FromDateTime(gap.From))?.Name ?? code)],
                        gap.TooLate,
                        cause.Code,
                        cause.Text
                    )
                );
            }
            return page.ConvertRows(items);
        }
    }

    /// <summary>Intervals of missing hours over some days, those of several factors joined when they are the same.</summary>
    internal static IEnumerable<(DateTime From, int Hours, IReadOnlyList<string> Factors, bool TooLate)> FindIntervals(
        IEnumerable<(DateOnly Day, string Cells)> days
    )
    {
        var missing = days.SelectMany(day =>
                DayTransmission
                    .ParseCells(day.Cells)
                    .SelectMany(factor =>
                        factor.Letters.Select((letter, hour) => (factor.Factor, Start: day.Day.ToDateTime(new TimeOnly(hour, 0)), DueCell.Of(letter).State))
                    )
            )
            .Where(cell => cell.State is DueState.Missing or DueState.TooLate);
        return missing
            .GroupBy(cell => (cell.Factor, cell.State))
            .SelectMany(group =>
                TransmissionRate
                    .FindGaps(group.Select(cell => new DueHour(cell.Factor, cell.Start, ReceivedAt: null, Valid: false)))
                    .Select(gap => (gap.From, gap.Hours, group.Key.Factor, TooLate: group.Key.State == DueState.TooLate))
            )
            .GroupBy(gap => (gap.From, gap.Hours, gap.TooLate))
            .Select(group =>
                (group.Key.From, group.Key.Hours, (IReadOnlyList<string>)[.. group.Select(gap => gap.Factor).Order(StringComparer.Ordinal)], group.Key.TooLate)
            );
    }
}
