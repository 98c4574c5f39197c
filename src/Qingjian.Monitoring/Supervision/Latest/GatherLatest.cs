using Qingjian.Judgement;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Latest;

/// <summary>Collects the newest values of all outlets that the caller may see and that have a logger. Each value is compared with its limits, and the factor
/// nearest to its limit gets a curve. The most serious outlet comes first.</summary>
internal sealed class GatherLatest(
    VisibleStations stations,
    IReadings readings,
    ISources sources,
    IOverlays overlays,
    MonitoringDb db,
    Rulebook book,
    LinkBoard links
)
{
    private const decimal NearShare = 0.8m;
    private static readonly TimeSpan MomentsBack = TimeSpan.FromMinutes(15),
        ClockMayBeAhead = TimeSpan.FromMinutes(5);
    private static readonly string[] StoppedReasons = ["stopped", "flag-F", "no-discharge"];

    /// <summary>The data that are loaded once for all outlets.</summary>
    /// <param name="Came">Readings of the span, by MN.</param>
    /// <param name="Moments">Newest realtime reading of each logger; null when they were not asked for.</param>
    /// <param name="Judged">Verdicts on the newest periods.</param>
    /// <param name="Open">The latest open order of an outlet.</param>
    /// <param name="Marks">Marks that hold now, by outlet.</param>
    /// <param name="Unjudged">Pollutants that wait to be judged, by outlet.</param>
    private sealed record Known(
        DateTimeOffset Now,
        LatestSpan Span,
        ILookup<string, Reading> Came,
        IReadOnlyDictionary<string, Reading>? Moments,
        IReadOnlyDictionary<(string, int), JudgedRow> Judged,
        IReadOnlyDictionary<string, OpenOrder> Open,
        ILookup<string, string> Marks,
        ILookup<string, UnjudgedFactor> Unjudged
    );

    private sealed record OpenOrder(string OutletId, string Id, string Trigger, DateTimeOffset IssuedAt);

    /// <param name="kind">Hour, day, or realtime: moments with the curve of the hours before them.</param>
    /// <param name="division">Narrows to a division; null or empty for all the caller may see.</param>
    /// <param name="ct">Cancels.</param>
    /// <param name="enterpriseId">Narrows to an enterprise.</param>
    public async Task<List<LatestRow>> ListRows(PeriodKind kind, string? division, CancellationToken ct, string? enterpriseId = null) =>
        // Real-time values are not cached: they arrive all the time, and in no table whose writes are tracked.
        kind == PeriodKind.Realtime
        || enterpriseId is not null
            ? await Read(kind, division, enterpriseId, ct)
            : [.. await db.Shared($"latest {kind} {division}", () => Read(kind, division, enterpriseId: null, ct), ct)];

    private async Task<List<LatestRow>> Read(PeriodKind kind, string? division, string? enterpriseId, CancellationToken ct)
    {
        var (now, today) = (db.Now, db.Today);
        var span = LatestSpan.Of(kind == PeriodKind.Day, BeijingTime.ClockOf(now));
        var area = string.IsNullOrEmpty(division) ? "" : DivisionScope.Prefix(division);
        var outlets = enterpriseId is null ? await sources.MonitoredOutlets(ct) : await sources.OutletsOf(enterpriseId, ct);
        var wanted = outlets.Where(outlet => !outlet.Closed && outlet.Division.StartsWith(area, StringComparison.Ordinal)).Select(outlet => outlet.Id);
        var duties = (await sources.DutiesOf([.. wanted], today, ct)).Values.ToList();
        var mns = duties.SelectMany(duty => stations.ListForOutlet(duty.Outlet.Id)).Select(station => station.Mn).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var enterprises = await sources.LoadEnterprises(duties.ConvertAll(duty => duty.Outlet.EnterpriseId), ct);
        // The page of one enterprise also shows values that are older than the period that is due, and needs their verdicts.
        var shared = await LoadSharedData(kind, span, enterpriseId is null ? span.Due : span.First, now, duties.ConvertAll(duty => duty.Outlet.Id), mns, ct);
        var rows = new List<LatestRow>(duties.Count);
        foreach (var duty in duties)
            if (enterprises.GetValueOrDefault(duty.Outlet.EnterpriseId) is { } enterprise && ListActiveLoggers(duty.Outlet.Id, today) is { Count: > 0 } loggers)
                rows.Add(Row(duty, enterprise, loggers, shared));
        return
        [
            .. rows.OrderBy(row => row.State == LatestState.Unjudged ? (LatestState.Near, 1) : (row.State, 0))
                .ThenByDescending(row => row.FindValue(row.Worst)?.Share ?? 0)
                .ThenBy(row => row.At)
                .ThenBy(row => row.EnterpriseName, StringComparer.Ordinal)
                .ThenBy(row => row.Code, StringComparer.Ordinal),
        ];
    }

    private async Task<Known> LoadSharedData(
        PeriodKind kind,
        LatestSpan span,
        DateTime judgedFrom,
        DateTimeOffset now,
        List<string> outlets,
        HashSet<string> mns,
        CancellationToken ct
    )
    {
        var period = span.Kind == PeriodKind.Day ? LimitPeriod.Day : LimitPeriod.Hour;
        var judged = await new JudgedRows(db).Read(period, outlets, JudgedRow.SlotOf(period, judgedFrom), JudgedRow.SlotOf(period, span.Last), ct);
        var open = await db
            .Orders.AsNoTracking()
            .Where(order => order.State == OrderState.Issued || order.State == OrderState.SentBack || order.State == OrderState.Answered)
            .Select(order => new OpenOrder(order.OutletId, order.Id, order.Trigger, order.IssuedAt))
            .ToListAsync(ct);
        return new(
            now,
            span,
            readings
                .ListAll(span.Kind, BeijingTime.InstantOf(span.First), BeijingTime.InstantOf(span.Last + span.Step), mns)
                .ToLookup(reading => reading.Mn, StringComparer.OrdinalIgnoreCase),
            kind != PeriodKind.Realtime
                ? null
                : readings
                    .ListAll(PeriodKind.Realtime, now - MomentsBack, now + ClockMayBeAhead, mns)
                    .GroupBy(reading => reading.Mn, StringComparer.OrdinalIgnoreCase)
                    .ToDictionary(group => group.Key, group => group.MaxBy(reading => reading.Time)!, StringComparer.OrdinalIgnoreCase),
            judged,
            open.GroupBy(order => order.OutletId).ToDictionary(group => group.Key, group => group.MaxBy(order => order.IssuedAt)!),
            (await overlays.ListBetween(outletIds: null, now, until: null, ct))
                .Where(mark => mark.FromAt <= now)
                .ToLookup(mark => mark.OutletId, mark => mark.Name),
            (await db.Set<UnjudgedFactor>().AsNoTracking().Where(row => row.WaivedBy == null).ToListAsync(ct)).ToLookup(row => row.SubjectId)
        );
    }

    private List<(Station Station, StationBinding Binding)> ListActiveLoggers(string outletId, DateOnly today) =>
        stations.ListBindingsOn(outletId, today).FindAll(each => each.Station.State == MonitorState.Active);

    private LatestRow Row(OutletDuties duty, SourceEnterprise enterprise, List<(Station Station, StationBinding Binding)> loggers, Known shared)
    {
        var (span, outlet) = (shared.Span, duty.Outlet);
        var comparer = new CompareValues(duty, book.LimitsFor(LimitRequests.ToLimitRequest(duty), duty.Day), span.Kind == PeriodKind.Day);
        var periods = new List<(Reading Reading, StationBinding Binding)>?[span.Count];
        var moment = (At: (DateTimeOffset?)null, Cells: new Dictionary<string, FactorReading>(StringComparer.Ordinal));
        foreach (var (station, binding) in loggers)
        {
            foreach (var reading in shared.Came[station.Mn])
                if (span.IndexOf(BeijingTime.ClockOf(reading.Time)) is var at && at >= 0 && at < periods.Length)
                    (periods[at] ??= new(1)).Add((reading, binding));
            if (shared.Moments?.GetValueOrDefault(station.Mn) is not { } newest)
                continue;
            AddCells(newest, binding, moment.Cells);
            moment.At = moment.At > newest.Time ? moment.At : newest.Time;
        }

        var last = Array.FindLastIndex(periods, period => MergeCells(period).Count > 0);
        var missing = shared.Moments is null ? last < span.IndexOf(span.Due) : moment.At is null;
        var newestAt = moment.At ?? (last < 0 ? (DateTimeOffset?)null : BeijingTime.InstantOf(span.First + span.Step * last));
        var cells =
            moment.At is not null ? moment.Cells
            : last < 0 ? null
            : MergeCells(periods[last]);
        var judged = shared.Moments is null && last >= 0 ? FindJudgedReasons(outlet.Id, span, last, shared) : null;
        var values = comparer
            .Shown.Select(code => comparer.Compare(code, cells?.GetValueOrDefault(code), judged?.GetValueOrDefault(code)))
            .Where(value => value.Value is not null || value.Limit is not null)
            .ToList();
        var worst = values.Where(value => value.Limit is not null).MaxBy(value => value.Share ?? -1)?.Code ?? comparer.Shown.FirstOrDefault();
        var open = shared.Open.GetValueOrDefault(outlet.Id);
        var state = StateOf(enterprise.State != EnterpriseState.Operating, values, missing ? null : judged, missing);
        if (
            state is not (LatestState.Over or LatestState.Missing or LatestState.Stopped)
            && newestAt is { } newestCame
            && shared.Unjudged[outlet.Id].Any(row => row.LastDay >= BeijingTime.DayOf(newestCame))
        )
            state = LatestState.Unjudged;
        return new(
            outlet.Id,
            outlet.Code,
            outlet.Name,
            enterprise.Id,
            enterprise.Name,
            enterprise.IndustryName,
            outlet.Division,
            outlet.Medium,
            state,
            newestAt,
            worst,
            missing ? [] : values,
            Curve(worst),
            missing ? DescribeMissing(loggers, shared, outlet.Id, open) : null,
            open?.Id
        )
        {
            Came = [.. periods.Select(period => period?.Exists(each => each.Binding.Codes.Count == 0) == true || MergeCells(period).Count > 0)],
            Newest = newestAt is null ? [] : values,
            Longitude = outlet.Longitude,
            Latitude = outlet.Latitude,
            Follow = code => (missing ? null : comparer.Compare(code, cells?.GetValueOrDefault(code), judged?.GetValueOrDefault(code)), Curve(code)),
        };

        // The curve is calculated lazily, because few of the thousands of rows are shown.
        IEnumerable<decimal?> Curve(string? code) =>
            periods.Select(period =>
                code is not null && MergeCells(period).GetValueOrDefault(code) is { Flag: 'N' or 'T' } factor ? comparer.NumberOf(factor) : null
            );
    }

    private static Dictionary<string, FactorReading> MergeCells(List<(Reading Reading, StationBinding Binding)>? period)
    {
        var cells = new Dictionary<string, FactorReading>(StringComparer.Ordinal);
        foreach (var (reading, binding) in period ?? [])
            AddCells(reading, binding, cells);
        return cells;
    }

    internal static void AddCells(Reading reading, StationBinding binding, Dictionary<string, FactorReading> cells)
    {
        foreach (var factor in reading.Factors)
            if (binding.Codes.Count == 0 || binding.Codes.Contains(factor.Code))
                cells.TryAdd(factor.Code, factor);
    }

    private static Dictionary<string, JudgedReason>? FindJudgedReasons(string outletId, LatestSpan span, int index, Known shared)
    {
        var period = span.Kind == PeriodKind.Day ? LimitPeriod.Day : LimitPeriod.Hour;
        return shared
            .Judged.GetValueOrDefault((outletId, JudgedRow.SlotOf(period, span.First + span.Step * index)))
            ?.Factors.ToDictionary(each => each.Factor, each => each.Reason);
    }

    /// <param name="plantStopped">The plant stands still.</param>
    /// <param name="values">Of the newest period.</param>
    /// <param name="judged">What the verdict on it came to.</param>
    /// <param name="missing">The values that were due have not arrived.</param>
    internal static LatestState StateOf(bool plantStopped, List<LatestValue> values, Dictionary<string, JudgedReason>? judged, bool missing)
    {
        var limitedValues = values.Where(value => value.Limit is not null).ToList();
        if (
            plantStopped
            || (
                limitedValues.Count > 0
                && limitedValues.TrueForAll(value => judged?.GetValueOrDefault(value.Code) is { } reason && StoppedReasons.Contains(reason.Code))
            )
        )
            return LatestState.Stopped;
        if (missing)
            return LatestState.Missing;
        if (limitedValues.Count == 0)
            return LatestState.NoLimit;
        return limitedValues.Max(value => value.Share) switch
        {
            > 1m => LatestState.Over,
            >= NearShare => LatestState.Near,
            _ => limitedValues.Exists(value => value.Word is not null) ? LatestState.Marked : LatestState.Normal,
        };
    }

    private string DescribeMissing(List<(Station Station, StationBinding Binding)> loggers, Known shared, string outletId, OpenOrder? open)
    {
        var states = loggers.ConvertAll(each => links.Find(each.Station.Mn)?.StateAt(each.Station, shared.Now) ?? LinkState.Never);
        var line =
            states.TrueForAll(state => state == LinkState.Never) ? "数采仪从未联网"
            : states.TrueForAll(state => state is LinkState.Silent or LinkState.Never) ? "数采仪离线"
            : "数采仪在线，未上传";
        if (shared.Marks[outletId].FirstOrDefault() is { } mark)
            return $"{line}，企业已标记{mark}";
        return open?.Trigger is "silence" or "data_missing" or "unmarked_gap" ? $"{line}，已下发督办单" : line;
    }
}
