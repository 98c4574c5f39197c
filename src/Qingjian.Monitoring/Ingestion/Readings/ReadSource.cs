using Qingjian.Hj212;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Readings of an outlet or of a single monitor. An outlet's series continues across replaced loggers; where two loggers report one factor at once,
/// the logger of record counts.</summary>
internal sealed class ReadSource(VisibleStations stations, IReadings readings, ImportedReadings imported, ISources sources)
{
    /// <param name="Stations">Empty for an outlet whose values are all imported.</param>
    /// <param name="Outlets">Code and name of the outlet, or of each outlet of a monitor.</param>
    internal sealed record Source(
        string Title,
        IReadOnlyList<Station> Stations,
        string? OutletId,
        string EnterpriseId,
        string EnterpriseName,
        IReadOnlyList<(string Code, string Name)> Outlets
    )
    {
        /// <summary>How often a value of a kind is due.</summary>
        public TimeSpan Step(PeriodKind kind) =>
            Stations is [var first, ..] ? StepOf(kind, first)
            : kind == PeriodKind.Day ? TimeSpan.FromDays(1)
            : kind == PeriodKind.Hour ? TimeSpan.FromHours(1)
            : TimeSpan.FromMinutes(10);
    }

    /// <summary>Like <see cref="Find"/>, but also finds an outlet without a logger.</summary>
    public async Task<Source?> FindAny(string? outlet, string? monitor, CancellationToken ct) =>
        Find(outlet, monitor)
        ?? (
            string.IsNullOrEmpty(monitor) && !string.IsNullOrEmpty(outlet) && await sources.FindOutlet(outlet, ct) is { } found
                ? new($"{found.EnterpriseName} {found.Name}", [], outlet, found.EnterpriseId, found.EnterpriseName, [(found.Code, found.Name)])
                : null
        );

    /// <summary>Null when there is no such outlet or monitor for this caller.</summary>
    public Source? Find(string? outlet, string? monitor)
    {
        if (monitor is { Length: > 0 })
            return stations.Find(monitor) is { } one ? CreateSource(one.Name, [one], outletId: null) : null;
        if (outlet is not { Length: > 0 })
            return null;
        var found = stations.ListForOutlet(outlet).OrderByDescending(station => station.State == MonitorState.Active).ToList();
        return found.Count == 0 ? null : CreateSource(found[0].Bindings.First(binding => binding.OutletId == outlet).OutletName, found, outlet);

        static Source CreateSource(string name, List<Station> all, string? outletId) =>
            new(
                $"{all[0].EnterpriseName} {name}",
                all,
                outletId,
                all[0].EnterpriseId,
                all[0].EnterpriseName,
                [.. all[0].Bindings.Where(each => outletId is null || each.OutletId == outletId).Select(each => (each.OutletCode, each.OutletName)).Distinct()]
            );
    }

    /// <summary>Oldest first, one for each time, factors of other outlets left out.</summary>
    public List<Reading> Read(Source source, PeriodKind kind, DateTimeOffset from, DateTimeOffset until)
    {
        var all = new Dictionary<DateTimeOffset, Reading>();
        foreach (var station in source.Stations)
        foreach (var reading in FilterByOutlet(readings.Of(station.Mn, kind, from, until), station, source.OutletId))
            all[reading.Time] = all.TryGetValue(reading.Time, out var before) ? Join(before, reading) : reading;
        return [.. all.Values.Where(reading => reading.Factors.Count > 0).OrderBy(reading => reading.Time.UtcTicks)];
    }

    /// <summary>Reads the loggers' readings and adds imported values for the times and factors that no logger reported.</summary>
    public async Task<List<Reading>> ReadWithImported(Source source, PeriodKind kind, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        var loggerReadings = Read(source, kind, from, until);
        if (source.OutletId is not { } outlet)
            return loggerReadings;
        var importedReadings = await imported.LoadReadings(outlet, kind, from, until, ct);
        if (importedReadings.Count == 0)
            return loggerReadings;
        var all = new SortedDictionary<DateTimeOffset, Reading>(loggerReadings.ToDictionary(reading => reading.Time));
        foreach (var reading in importedReadings)
            all[reading.Time] = all.TryGetValue(reading.Time, out var sent) ? Join(sent, reading) : reading;
        return [.. all.Values];
    }

    // Most loggers report all their factors for one outlet; the outlet of each factor then need not be looked up.
    private static IEnumerable<Reading> FilterByOutlet(IReadOnlyList<Reading> sent, Station station, string? outlet)
    {
        foreach (var reading in sent)
        {
            var day = DateOnly.FromDateTime(reading.Time.DateTime);
            yield return outlet is null || (station.Bindings is [{ Codes.Count: 0 } only] && only.OutletId == outlet && only.IsValidOn(day))
                ? reading
                : reading with
                {
                    Factors = [.. reading.Factors.Where(factor => station.OutletOf(factor.Code, day)?.OutletId == outlet)],
                };
        }
    }

    private static Reading Join(Reading first, Reading second) =>
        first with
        {
            Factors = [.. first.Factors, .. second.Factors.Where(factor => first.Find(factor.Code) is null)],
        };

    /// <summary>How often a value of a kind is due.</summary>
    public static TimeSpan StepOf(PeriodKind kind, Station station) => PackPacket.LengthOf(kind, station);

    public static string NameOf(string code) => Pollutants.NameOf(code) ?? (code == PackPacket.StateCode ? "生产工况" : $"未知因子 {code}");

    public static string DescribeKind(PeriodKind kind) =>
        kind switch
        {
            PeriodKind.Realtime => "实时值",
            PeriodKind.Minute => "分钟值",
            PeriodKind.Hour => "小时值",
            PeriodKind.Day => "日值",
            PeriodKind.FiveMinute => "五分钟值",
            PeriodKind.FacilityState => "设施状态",
            PeriodKind.FacilityDay => "设施日运行时间",
            PeriodKind.Sample => "周期测量值",
            PeriodKind.StandardCheck => "标样核查",
            PeriodKind.OnSite => "现场机信息",
            _ => "噪声单次值",
        };
}
