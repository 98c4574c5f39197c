using LimitPeriod = Qingjian.Registry.Contract.LimitPeriod;

namespace Qingjian.Matters.Mobile.Packs;

/// <summary>What the monitors of a source say, beside its limits: the last 72 hours, and the minute in which an officer measures.</summary>
internal sealed class SiteData(ISources sources, ISourceRules rules, IStations stations, IReadings readings)
{
    private const int Hours = 72;

    // Minute data come every ten minutes at the latest.
    private static readonly TimeSpan MaxTimeGap = TimeSpan.FromMinutes(10);

    /// <param name="ReferenceOxygen">Per cent that gas values are converted to; null where they are not.</param>
    /// <param name="From">Beginning of the first hour.</param>
    internal sealed record Outfall(string Id, string Name, decimal? ReferenceOxygen, DateTimeOffset From, IReadOnlyList<Curve> Factors);

    /// <param name="Bound">The limit that a value read on site is compared with; null if there is none in the unit of the factor.</param>
    /// <param name="Hours">Means as the logger sent them, converted where it converts; null for an hour without a value flagged normal.</param>
    internal sealed record Curve(string Code, string Name, string Unit, Bound? Bound, IReadOnlyList<decimal?> Hours);

    /// <param name="Period">The averaging period of the limit, in Chinese.</param>
    /// <param name="ByHour">Whether the limit applies to single hours, so that the curve can be compared with it.</param>
    internal sealed record Bound(decimal? Lower, decimal Upper, string Period, bool ByHour, string Source);

    /// <param name="At">When the logger took it.</param>
    /// <param name="Flag">Its 数据标记; N is normal.</param>
    internal sealed record Moment(DateTimeOffset At, decimal Value, decimal? Converted, string Flag);

    internal sealed record MonitorReading(Moment? Monitor);

    public static void Map(RouteGroupBuilder field) =>
        field.MapGet("/outlets/{id}/minute", ShowMinute).Requires(Permission.ReadClues).WithSummary("排放口某一分钟的在线数据，供现场比对");

    private static async Task<Outcome<MonitorReading>> ShowMinute(
        string id,
        string factor,
        DateTimeOffset at,
        ISources sources,
        SiteData data,
        CancellationToken ct
    ) => await sources.FindOutlet(id, ct) is null ? Refusal.NotFound : new MonitorReading(data.FindNearestValue(id, factor, at));

    public async Task<IReadOnlyList<Outfall>> ListOutfalls(string enterpriseId, DateTimeOffset now, CancellationToken ct)
    {
        var outlets = (await sources.OutletsOf(enterpriseId, ct)).Where(outlet => !outlet.Closed).ToList();
        var duties = await sources.DutiesOf([.. outlets.Select(outlet => outlet.Id)], BeijingTime.DayOf(now), ct);
        var from = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds() / 3600 * 3600).AddHours(-Hours);
        return [.. outlets.Where(outlet => duties.ContainsKey(outlet.Id)).Select(outlet => BuildOutfall(duties[outlet.Id], from))];
    }

    /// <summary>The value nearest to an instant; null when the logger sent none within ten minutes of it.</summary>
    public Moment? FindNearestValue(string outletId, string factor, DateTimeOffset at) =>
        at.Year is < 2000 or > 2200
            ? null
            : new[] { PeriodKind.Realtime, PeriodKind.Minute }
                .SelectMany(kind => ListReadings(outletId, kind, at - MaxTimeGap, at + MaxTimeGap))
                .Where(each => each.Factor.Code == factor && each.Factor.Value is not null)
                .Select(each => new Moment(each.Time, each.Factor.Value!.Value, each.Factor.Converted, each.Factor.FlagText))
                .MinBy(each => (each.At - at).Duration());

    private Outfall BuildOutfall(OutletDuties duties, DateTimeOffset from)
    {
        var (outlet, limits) = (duties.Outlet, rules.LimitsOf(duties));
        var readingsByFactor = ListReadings(outlet.Id, PeriodKind.Hour, from, from.AddHours(Hours)).ToLookup(each => each.Factor.Code);
        return new(outlet.Id, $"{outlet.Code} {outlet.Name}", outlet.ReferenceOxygen, from, [.. duties.Factors.Select(BuildCurve)]);

        Curve BuildCurve(OutletFactor factor)
        {
            var hours = new decimal?[Hours];
            foreach (var (time, value) in readingsByFactor[factor.Code].Where(each => each.Factor is { Flag: 'N', Suspect: false }))
                hours[(int)(time - from).TotalHours] = (outlet.ReferenceOxygen is null ? null : value.Converted) ?? value.Value;
            var bound = limits
                .Where(limit => limit.Code == factor.Code && limit.Binding && limit.Unit == factor.Unit)
                .Select(ToBound)
                .OfType<Bound>()
                .OrderByDescending(each => each.ByHour)
                .ThenBy(each => each.Upper)
                .FirstOrDefault();
            return new(factor.Code, rules.FindFactor(factor.Code)?.Name ?? factor.Code, factor.Unit, bound, hours);
        }
    }

    private static Bound? ToBound(ShownLimit limit)
    {
        var ends = limit.Text.Split('-').Select(end => decimal.TryParse(end, CultureInfo.InvariantCulture, out var number) ? number : (decimal?)null).ToList();
        var period = limit.Period switch
        {
            LimitPeriod.Hour => "小时均值",
            LimitPeriod.Day => "日均值",
            _ => "一次值",
        };
        return ends[^1] is { } upper ? new(ends.Count > 1 ? ends[0] : null, upper, period, limit.Period != LimitPeriod.Day, limit.Source) : null;
    }

    private IEnumerable<(DateTimeOffset Time, FactorReading Factor)> ListReadings(
        string outletId,
        PeriodKind kind,
        DateTimeOffset since,
        DateTimeOffset until
    ) =>
        from station in stations.ListForOutlet(outletId)
        from reading in readings.Of(station.Mn, kind, since, until)
        from factor in reading.Factors
        where station.OutletOf(factor.Code, BeijingTime.DayOf(reading.Time)) is { Record: true } binding && binding.OutletId == outletId
        select (reading.Time, factor);
}
