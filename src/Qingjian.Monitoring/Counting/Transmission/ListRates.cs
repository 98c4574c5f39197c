using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Transmission;
using Qingjian.Monitoring.Ingestion.Outages;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>传输有效率 by county, city, enterprise or outlet over a day, a month or any days.</summary>
internal static class ListRates
{
    private const int MaxDays = 400;
    private const string Title = "自动监控数据传输有效率";

    /// <param name="Level">county (default), city, enterprise, outlet.</param>
    /// <param name="EnterpriseId">Only outlets of one enterprise.</param>
    internal sealed record Filter(EnumParameter<RateLevel>? Level = null, string? EnterpriseId = null);

    /// <summary>All of the area in one row, with the target and the days that were counted.</summary>
    /// <param name="Target">Share of 1 that is aimed at.</param>
    /// <param name="LastDay">Last day that is closed; null before the first.</param>
    /// <param name="Since">The first day for which the arrival time of values is checked.</param>
    /// <param name="WindowDays">Days after an hour within which back-fill counts as completed.</param>
    /// <param name="InTimeHour">Hour of the day after until which a value is in time; null under a rule that knows the window alone.</param>
    /// <param name="OutageRuling">How outages of the platform are counted. It is a ruling of this project and no part of the rule.</param>
    internal sealed record Summary(
        RateRow Total,
        decimal Target,
        DateOnly From,
        DateOnly To,
        DateOnly? LastDay,
        DateOnly? Since,
        string Rule,
        string Clause,
        string Trust,
        int WindowDays,
        int? InTimeHour,
        string? OutageRuling
    );

    internal sealed record DayRate(
        DateOnly Day,
        int Outlets,
        long Due,
        long Received,
        long Valid,
        decimal? Transmission,
        decimal? Validity,
        decimal? Product,
        decimal? ProductThen
    );

    private static readonly ListDefinition<RateRow, RateRow> Definition = new(
        Title,
        Permission.ReadReadings,
        ("transmission.export", "list", "transmission"),
        ListRows
    )
    {
        Topic = "transmission",
        BuildExportHead = HeadOf(Title),
        Sort = "product",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["product"] = r => r.Product ?? -1m,
            ["name"] = r => r.Name,
            ["transmission"] = r => r.Transmission ?? -1m,
            ["validity"] = r => r.Validity ?? -1m,
            ["productThen"] = r => r.ProductThen ?? -1m,
            ["missing"] = r => r.Missing,
            ["invalid"] = r => r.Invalid,
            ["due"] = r => r.Due,
            ["outlets"] = r => r.Outlets,
        },
        Tabs = new()
        {
            { "all", r => true },
            { "below", "未达标", r => r.Met == false },
            { "met", "达标", r => r.Met == true },
            { "none", "无数据", r => r.Met == null },
        },
        ["name"] = new("名称", 33),
        ["owner"] = new("企业", 30),
        ["divisionName"] = new("行政区", 19),
        ["outlets"] = new("排放口数", 14),
        ["due"] = new("应传（组）", 17),
        ["received"] = new("实传（组）", 12),
        ["valid"] = new("有效（组）", 12),
        ["missing"] = new("缺失（组）", 17),
        ["invalid"] = new("无效（组）", 17),
        ["takenOut"] = new("剔除（组）", 12),
        ["transmission"] = new("传输率（%，补全）", r => ToPercent(r.Transmission), 15) { FormatAs = CellKind.Number },
        ["validity"] = new("有效率（%，补全）", r => ToPercent(r.Validity), 15) { FormatAs = CellKind.Number },
        ["product"] = new("传输有效率（%，补全）", r => ToPercent(r.Product), 18) { FormatAs = CellKind.Number },
        ["transmissionThen"] = new("传输率（%，即时）", r => ToPercent(r.TransmissionThen), 16) { FormatAs = CellKind.Number },
        ["validityThen"] = new("有效率（%，即时）", r => ToPercent(r.ValidityThen), 16) { FormatAs = CellKind.Number },
        ["productThen"] = new("传输有效率（%，即时）", r => ToPercent(r.ProductThen), 21) { FormatAs = CellKind.Number },
        ["met"] = new(
            "是否达到目标",
            r =>
                r.Met switch
                {
                    true => new ColouredLabel("达标", Tone.Good),
                    false => new ColouredLabel("未达标", Tone.Bad),
                    null => new ColouredLabel("无数据", Tone.Paused),
                },
            13
        )
        {
            FormatAs = CellKind.State,
        },
        ["excused"] = new("平台中断剔除（组）", 20),
    };

    public static void Map(RouteGroupBuilder transmission)
    {
        Definition.Map<Filter>(transmission);
        transmission.MapGet("/summary", ReadSummary).Requires(Permission.ReadReadings).WithSummary("传输有效率的合计");
        transmission.MapGet("/days", ListDayRates).Requires(Permission.ReadReadings).WithSummary("逐日的传输有效率");
    }

    private static async Task<Ok<Summary>> ReadSummary([AsParameters] ListQuery query, RateRows rates, MonitoringDb db, Rulebook book, CancellationToken ct)
    {
        var (from, to) = await ResolvePeriod(query, db, ct);
        var rule = book.TransmissionOn(to);
        var states = await db
            .States.AsNoTracking()
            .Where(state => state.Key == CloseTransmission.ClosedDayKey || state.Key == CloseTransmission.FirstDayKey)
            .ToDictionaryAsync(state => state.Key, state => DateOnly.FromDayNumber((int)state.Value), ct);
        var division = string.IsNullOrEmpty(query.Division) ? db.Caller.Division : query.Division;
        return TypedResults.Ok(
            new Summary(
                rates.Row(
                    "total",
                    "合计",
                    owner: null,
                    enterprise: null,
                    outlet: null,
                    division.Length >= 6 ? division : division.PadRight(6, '0'),
                    await rates.SumByOutlet(from, to, query.Division, ct),
                    rule?.Target ?? 1m
                ),
                rule?.Target ?? 1m,
                from,
                to,
                states.TryGetValue(CloseTransmission.ClosedDayKey, out var last) ? last : null,
                states.TryGetValue(CloseTransmission.FirstDayKey, out var since) ? since : null,
                rule?.Rule.Document ?? "未载入传输有效率规则",
                rule?.Rule.Clause ?? "",
                rule?.Rule.Trust.Word() ?? "",
                rule?.Window.Days ?? 0,
                rule?.InTimeHour,
                ExcusedHours.RulingOn(book, to)?.Answer
            )
        );
    }

    private static async Task<Ok<IReadOnlyList<DayRate>>> ListDayRates(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        RateRows rates,
        MonitoringDb db,
        CancellationToken ct,
        string? outletId = null
    )
    {
        var (from, to) = await ResolvePeriod(query, db, ct);
        var rows = rates
            .QueryDays(from, to, query.Division)
            .WhereEquals(row => row.EnterpriseId, filter.EnterpriseId)
            .WhereEquals(row => row.OutletId, outletId);
        var days = await rows.GroupBy(row => row.Day)
            .Select(group => new
            {
                group.Key,
                Outlets = group.Count(),
                Due = group.Sum(row => (long)row.Due),
                Received = group.Sum(row => (long)row.Received),
                Valid = group.Sum(row => (long)row.Valid),
                Known = group.Count(row => row.DueThen != null),
                DueThen = group.Sum(row => (long?)row.DueThen),
                ReceivedThen = group.Sum(row => (long?)row.ReceivedThen),
                ValidThen = group.Sum(row => (long?)row.ValidThen),
            })
            .ToListAsync(ct);
        return TypedResults.Ok<IReadOnlyList<DayRate>>([
            .. days.OrderBy(day => day.Key)
                .Select(day =>
                {
                    var completed = new TransmissionCount(day.Due, day.Received, day.Valid);
                    return new DayRate(
                        day.Key,
                        day.Outlets,
                        completed.Due,
                        completed.Received,
                        completed.Valid,
                        completed.Transmission,
                        completed.Validity,
                        completed.Product,
                        day.Known > 0 ? new TransmissionCount(day.DueThen ?? 0, day.ReceivedThen ?? 0, day.ValidThen ?? 0).Product : null
                    );
                }),
        ]);
    }

    /// <summary>The days asked for; without any, the month of the last closed day up to that day.</summary>
    internal static async Task<(DateOnly From, DateOnly To)> ResolvePeriod(ListQuery query, MonitoringDb db, CancellationToken ct)
    {
        var to = query.To
            ?? (
                await db.States.AsNoTracking().FirstOrDefaultAsync(state => state.Key == CloseTransmission.ClosedDayKey, ct) is { } closed
                    ? DateOnly.FromDayNumber((int)closed.Value)
                    : db.Today.AddDays(-1)
            );
        var from = query.From ?? new DateOnly(to.Year, to.Month, 1);
        return (from < to.AddDays(-MaxDays) ? to.AddDays(-MaxDays) : from, to);
    }

    /// <summary>An export names its days also where none were asked for.</summary>
    internal static Delegate HeadOf(string title) =>
        async (ListQuery query, MonitoringDb db, CancellationToken ct) =>
        {
            var (from, to) = await ResolvePeriod(query, db, ct);
            return new ExportHead(title, (query with { From = from, To = to }).Scope);
        };

    private static async Task<List<RateRow>> ListRows(ListQuery query, Filter filter, RateRows rates, MonitoringDb db, CancellationToken ct)
    {
        var (from, to) = await ResolvePeriod(query, db, ct);
        var rows = await rates.ListRows(filter.Level ?? new EnumParameter<RateLevel>(RateLevel.County), from, to, query.Division, ct);
        if (!string.IsNullOrEmpty(filter.EnterpriseId))
            rows.RemoveAll(row => row.EnterpriseId != filter.EnterpriseId);
        rows.RemoveAll(row => !query.Matches(row.Name, row.Owner));
        return rows;
    }

    private static decimal? ToPercent(decimal? share) => share is { } known ? Conversion.Round(known * 100m, 2) : null;
}
