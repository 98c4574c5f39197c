using Qingjian.Hj212;
using Qingjian.Judgement;
using Qingjian.Judgement.AlarmConditions;
using Qingjian.Judgement.Limits;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Outages;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>Collects the data that the conditions of one outlet evaluate: the values of its loggers (loggers of record first), their arrival times, and the
/// limits.</summary>
internal sealed class GatherFeed(StoredReadings readings, IStations stations, Rulebook book, ReadOutages outages)
{
    // A real-time value is valid until the next value arrives, but no longer than this.
    private static readonly TimeSpan MaxValidity = TimeSpan.FromMinutes(5),
        MinValidity = TimeSpan.FromMinutes(2);

    // A logger that has sent nothing for longer than this counts as unknown rather than silent.
    private static readonly TimeSpan LongestSilence = TimeSpan.FromDays(15);

    // The equivalent limit for one factor of a logger that keeps sending: at least this many hours after its silence began to count.
    private const int HoursBeyondSilence = 24;
    private const string ValidFlags = "NT";

    private PlatformOutages? ourFault;

    private ReadAhead ahead = readings.CreateReadAhead([]);

    /// <summary>Announces the next calls of <see cref="LoadFeed"/>, so that their readings are fetched together.</summary>
    public void Prefetch(IEnumerable<(string OutletId, List<AlarmTerm> Leaves, DateTime From)> looks, DateTime now) =>
        ahead = readings.CreateReadAhead(
            from look in looks
            from wanted in look.Leaves.GroupBy(leaf => leaf.Period)
            from station in StationsOf(look.OutletId)
            from span in BuildSpans(station, wanted.Key, wanted, look.From, now)
            select span
        );

    /// <summary>The time from which values are read for a condition that resumes at a given moment. The value that is valid at that moment began
    /// earlier.</summary>
    public static DateTimeOffset BeginOf(AlarmPeriod period, DateTime from) =>
        BeijingTime.InstantOf(from - (period == AlarmPeriod.Hour ? TimeSpan.FromHours(1) : TimeSpan.FromMinutes(30)));

    /// <param name="outletId">The outlet.</param>
    /// <param name="leaves">Comparisons and silences of all its conditions.</param>
    /// <param name="from">Beijing clock: the earliest moment from which a condition resumes.</param>
    /// <param name="now">Beijing clock.</param>
    /// <param name="duties">Returns the outlet's duties on a day; null when they are unknown for that day.</param>
    public async Task<AlarmFeed> LoadFeed(
        string outletId,
        IReadOnlyCollection<AlarmTerm> leaves,
        DateTime from,
        DateTime now,
        Func<DateOnly, OutletDuties?> duties,
        CancellationToken ct
    )
    {
        var ours = leaves.Any(leaf => leaf.Kind == AlarmTermKind.NoData) ? ourFault ??= (await outages.LoadExcusedHours(ct)).Ours : new([], default);
        var values = new Dictionary<(string, AlarmPeriod), SortedDictionary<DateTime, AlarmReading>>();
        var arrivals = new Dictionary<(string, AlarmPeriod), SortedSet<DateTime>>();
        foreach (var period in leaves.Select(leaf => leaf.Period).Distinct())
        {
            var wanted = leaves.Where(leaf => leaf.Period == period).ToList();
            var codes = wanted.Select(leaf => leaf.Factor).ToHashSet(StringComparer.Ordinal);
            foreach (var (station, binding, reading) in ListReadings(outletId, period, wanted, from, now))
                AddReading(station, binding, period, reading, codes, values, arrivals);
            // While other factors keep arriving, the last reading does not show when a silent factor last arrived, so search further back.
            foreach (var leaf in wanted.Where(leaf => leaf is { Kind: AlarmTermKind.NoData, Factor.Length: > 0 }))
                for (var hours = 1; hours <= 2 * (leaf.Minutes / 60 + HoursBeyondSilence) && !CameBefore(leaf); hours *= 2)
                    foreach (var (station, binding, reading) in ListReadings(outletId, period, [], from.AddHours(-hours), from.AddHours(-hours / 2)))
                        AddReading(station, binding, period, reading, [leaf.Factor], values, arrivals);
        }
        var limits = new Dictionary<(string, AlarmMeasure, DateOnly), AlarmLimit?>();
        var laws = new Dictionary<DateOnly, OutletLaw?>();
        return new()
        {
            Values = values.ToDictionary(each => each.Key, each => (IReadOnlyList<AlarmReading>)[.. each.Value.Values]),
            Came = arrivals.ToDictionary(each => each.Key, each => (IReadOnlyList<DateTime>)[.. each.Value]),
            SilentAt = (since, minutes) => BeijingTime.ClockOf(ours.AddUptime(BeijingTime.InstantOf(since), TimeSpan.FromMinutes(minutes))),
            NameOf = code => Pollutants.Find(code)?.NameZh ?? code,
            UnitOf = code => FormatUnit(UnitOf(duties(DateOnly.FromDateTime(now)), code)),
            LimitOf = (factor, measure, day) =>
            {
                if (limits.TryGetValue((factor, measure, day), out var known))
                    return known;
                if (!laws.TryGetValue(day, out var law))
                    laws[day] = law = duties(day) is { } duty ? OutletLaw.Of(book, duty) : null;
                return limits[(factor, measure, day)] = law is null
                    ? null
                    : FindStrictestLimit(law, factor, measure == AlarmMeasure.HourLimit ? LimitPeriod.Hour : LimitPeriod.Day);
            },
        };

        bool CameBefore(AlarmTerm leaf) => arrivals.TryGetValue((leaf.Factor, leaf.Period), out var moments) && moments.Min <= from;
    }

    private IEnumerable<(Station Station, StationBinding Binding, Reading Reading)> ListReadings(
        string outletId,
        AlarmPeriod period,
        List<AlarmTerm> wanted,
        DateTime from,
        DateTime now
    )
    {
        foreach (var station in StationsOf(outletId))
        foreach (var reading in BuildSpans(station, period, wanted, from, now).SelectMany(ahead.Read))
            if (station.Bindings.FirstOrDefault(each => each.OutletId == outletId && each.IsValidOn(BeijingTime.DayOf(reading.Time))) is { } binding)
                yield return (station, binding, reading);
    }

    private IEnumerable<Station> StationsOf(string outletId) =>
        stations.ListForOutlet(outletId).OrderByDescending(station => station.Bindings.Any(binding => binding.OutletId == outletId && binding.Record));

    private static IEnumerable<ReadingSpan> BuildSpans(Station station, AlarmPeriod period, IEnumerable<AlarmTerm> wanted, DateTime from, DateTime now)
    {
        var begin = BeginOf(period, from);
        // A silence is counted from the last reading that arrived before the span.
        if (wanted.Any(leaf => leaf.Kind == AlarmTermKind.NoData))
            yield return new(station.Mn, KindOf(period), begin - LongestSilence, begin, lastOnly: true);
        yield return new(station.Mn, KindOf(period), begin, BeijingTime.InstantOf(now));
    }

    private static void AddReading(
        Station station,
        StationBinding binding,
        AlarmPeriod period,
        Reading reading,
        HashSet<string> codes,
        Dictionary<(string, AlarmPeriod), SortedDictionary<DateTime, AlarmReading>> values,
        Dictionary<(string, AlarmPeriod), SortedSet<DateTime>> arrivals
    )
    {
        var from = BeijingTime.ClockOf(reading.Time);
        if (period == AlarmPeriod.Hour)
            from = from.Date.AddHours(from.Hour);
        var end =
            from
            + period switch
            {
                AlarmPeriod.Hour => TimeSpan.FromHours(1),
                AlarmPeriod.Minute => station.MinInterval,
                _ => TimeSpan.Zero,
            };
        var validUntil = period == AlarmPeriod.Realtime ? from + ClampValidity(3 * station.RtdInterval) : end;
        if (codes.Contains(""))
        {
            RecordArrival("");
            // The values need not even be unpacked.
            if (codes.Count == 1)
                return;
        }
        foreach (var factor in reading.Factors)
        {
            if (!codes.Contains(factor.Code) || (binding.Codes.Count > 0 && !binding.Codes.Contains(factor.Code)))
                continue;
            RecordArrival(factor.Code);
            if (!values.TryGetValue((factor.Code, period), out var list))
                values[(factor.Code, period)] = list = [];
            list.TryAdd(
                from,
                new(from, validUntil, ValidFlags.Contains(factor.Flag, StringComparison.Ordinal) && !factor.Suspect)
                {
                    Measured = factor.Value,
                    Converted = factor.Converted,
                    Min = factor.ConvertedMin ?? factor.Min,
                    Max = factor.ConvertedMax ?? factor.Max,
                    Total = factor.Total,
                }
            );
        }

        void RecordArrival(string code)
        {
            if (!arrivals.TryGetValue((code, period), out var moments))
                arrivals[(code, period)] = moments = [];
            moments.Add(end);
        }
    }

    // An alarm uses the strictest limit, including a commitment. Ranges are skipped, because a percentage of a range has no meaning.
    private static AlarmLimit? FindStrictestLimit(OutletLaw law, string factor, LimitPeriod period)
    {
        var unit = GatherHours.NormaliseUnit(UnitOf(law.Duties, factor));
        return law
            .Rules.Limits.ListFor(factor, period)
            .Where(limit => limit is { ManualOnly: false, Range.Low: null })
            .Select(limit => Units.FindRatio(limit.Unit, unit ?? "") is { } times ? new AlarmLimit(limit.Range.High * times, limit.Name) : null)
            .OfType<AlarmLimit>()
            .MinBy(limit => limit.Bound);
    }

    private static string UnitOf(OutletDuties? duty, string code) => duty?.Factors.FirstOrDefault(factor => factor.Code == code)?.Unit ?? "";

    private static string FormatUnit(string unit) => unit is "无量纲" or "-" ? "" : unit.Replace("m3", "m³", StringComparison.Ordinal);

    private static TimeSpan ClampValidity(TimeSpan span) =>
        span < MinValidity ? MinValidity
        : span > MaxValidity ? MaxValidity
        : span;

    public static PeriodKind KindOf(AlarmPeriod period) =>
        period switch
        {
            AlarmPeriod.Realtime => PeriodKind.Realtime,
            AlarmPeriod.Minute => PeriodKind.Minute,
            _ => PeriodKind.Hour,
        };
}
