using Qingjian.Judgement;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Registry.Contract;
using FactorSeries = Qingjian.Judgement.Patterns.FactorSeries;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;
using Medium = Qingjian.Vocabulary.Medium;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>The hours of one outlet as the checks read them.</summary>
/// <param name="Outlet">The outlet.</param>
/// <param name="Factors">Factors over the same hours.</param>
internal sealed record GatheredOutlet(SourceOutlet Outlet, IReadOnlyList<FactorSeries> Factors);

/// <summary>Collects the hours of one outlet for the checks: values, flags, accompanying factors, minute values, earlier revisions and stops.</summary>
internal sealed class GatherSeries(IReadings readings, ImportedReadings imported, IStations stations, Rulebook book)
{
    private const string Oxygen = "a19001",
        Velocity = "a01011",
        WaterFlow = "w00000";

    /// <summary>Days of history that the longest check looks back.</summary>
    public const int HistoryDays = 92;
    private const int MinuteDays = 3;

    /// <summary>One hour of the outlet: the cells of the loggers of record, then imported ones.</summary>
    private sealed class Row
    {
        public Dictionary<string, (FactorReading Reading, string Mn, int Revision)> Cells { get; } = new(StringComparer.Ordinal);
    }

    private sealed class Minutes
    {
        public int Received;
        public int Valid;
        public decimal Sum;
        public int Count;
        public decimal? Low;
        public decimal? High;
        public decimal? Total;
    }

    /// <param name="duties">The outlet with its factors on the last day.</param>
    /// <param name="from">First hour that is looked at, Beijing clock; revisions and minutes are read from here on.</param>
    /// <param name="until">Hour after the last.</param>
    /// <param name="stops">Accepted marks that say stopped.</param>
    /// <param name="historyDays">Days before the end that are read.</param>
    public GatheredOutlet Load(OutletDuties duties, DateTime from, DateTime until, IReadOnlyList<Mark> stops, int historyDays = HistoryDays)
    {
        var outlet = duties.Outlet;
        var outletStations = stations.ListForOutlet(outlet.Id);
        var rows = ReadHourRows(outletStations, outlet.Id, until.AddDays(-historyDays), until);
        if (rows.Count == 0)
            return new(outlet, []);
        var law = OutletLaw.Of(book, duties);
        var minutes = SummariseMinutes(outletStations, outlet.Id, from > until.AddDays(-MinuteDays) ? from : until.AddDays(-MinuteDays), until, law);
        var days = ReadDayValues(outletStations, outlet.Id, from.Date, until);
        var sentCodes = rows.Where(row => row.Key >= from).SelectMany(row => row.Value.Cells.Keys).ToHashSet(StringComparer.Ordinal);
        var registered = duties.Factors.Select(factor => factor.Code).ToHashSet(StringComparer.Ordinal);
        var codes = duties.Factors.Select(factor => factor.Code).Concat(sentCodes.Except(registered).Order(StringComparer.Ordinal));
        var hasVelocity = rows.Values.SelectMany(row => row.Cells.Values).Any(cell => cell.Reading.Code == Velocity);
        var series = codes.Select(code => BuildSeries(code, registered.Contains(code), outlet, law, rows, minutes, days, stops, from, until, hasVelocity));
        // Hours missing from an imported export are not the plant's fault, so they are excused.
        if (outletStations.Count == 0)
            series = series
                .Where(one => one.Hours.Any(hour => hour.Received))
                .Select(one => one with { Hours = [.. one.Hours.Select(hour => hour.Received ? hour : hour with { Excused = true })] });
        return new(outlet, [.. series]);
    }

    /// <summary>The measured flow by hour, also while the plant is flagged as stopped. Hours without a valid value are left out.</summary>
    public Dictionary<DateTime, decimal> ReadFlow(SourceOutlet outlet, DateTime from, DateTime until)
    {
        var (code, flow) = (outlet.Medium == Medium.Water ? WaterFlow : "a00000", new Dictionary<DateTime, decimal>());
        foreach (var (at, row) in ReadHourRows(stations.ListForOutlet(outlet.Id), outlet.Id, from, until).OrderBy(row => row.Key))
            if (row.Cells.TryGetValue(code, out var cell) && cell.Reading is { Flag: 'N' or 'T' or 'F', Suspect: false, Value: { } value })
                flow[at] = value;
        return flow;
    }

    private FactorSeries BuildSeries(
        string code,
        bool registered,
        SourceOutlet outlet,
        OutletLaw? law,
        Dictionary<DateTime, Row> rows,
        Dictionary<(DateTime, string), Minutes> minutes,
        Dictionary<(DateOnly, string), FactorReading> days,
        IReadOnlyList<Mark> stops,
        DateTime from,
        DateTime until,
        bool flowKnown
    )
    {
        var limit = FindLimit(law, code);
        var reference = limit is { ReferenceOxygen: { } oxygen, Measured: false } ? oxygen : (decimal?)null;
        decimal? JudgedValue(FactorReading reading) => reference is not null ? reading.Converted ?? reading.Value : reading.Value;
        var (hours, scale) = (new List<SeriesHour>(), 0);
        var firstMinute = minutes.Count > 0 ? minutes.Keys.Min(key => key.Item1).AddHours(1) : DateTime.MaxValue;
        var first = rows.Keys.Min();
        // Hours from before a logger first sent this factor are loaded history, so they do not count as late.
        var firstHeard = rows
            .Values.Where(row => row.Cells.ContainsKey(code))
            .Select(row => row.Cells[code].Reading.ReceivedAt)
            .Where(received => received != default)
            .DefaultIfEmpty()
            .Min();
        for (var at = first; at < until; at = at.AddHours(1))
        {
            var row = rows.GetValueOrDefault(at);
            var stopped = IsStopped(stops, code, at);
            if (row is null || !row.Cells.TryGetValue(code, out var cell))
            {
                hours.Add(new SeriesHour(at, Value: null) { Received = false, MarkedStopped = stopped });
                continue;
            }
            var reading = cell.Reading;
            if (reading.Value is { } measured)
                scale = Math.Max(scale, measured.Scale);
            var valid = reading.Flag is 'N' or 'T';
            var hour = new SeriesHour(at, valid && !stopped ? JudgedValue(reading) : null)
            {
                Flag = reading.Flag,
                FlagText = reading.Meaning?.Sent,
                Measured = reading.Value,
                Converted = reading.Converted,
                Min = reading.Min,
                Max = reading.Max,
                Total = reading.Total,
                Suspect = reading.Suspect,
                MarkedStopped = stopped || reading.Flag == 'F',
                Oxygen = OtherFactorValue(row, Oxygen, code),
                Velocity = flowKnown ? OtherFactorValue(row, Velocity, code) : null,
                Discharge = row.Cells.TryGetValue(WaterFlow, out var flow) ? flow.Reading.Total : null,
                Sample = reading.Others.GetValueOrDefault("SampleTime"),
                Delay =
                    reading.ReceivedAt == default || BeijingTime.InstantOf(at.AddHours(1)) < firstHeard
                        ? null
                        : reading.ReceivedAt - BeijingTime.InstantOf(at.AddHours(1)),
            };
            if (minutes.TryGetValue((at, code), out var minuteStats))
                hour = hour with
                {
                    Minutes = minuteStats.Valid,
                    MinutesReceived = minuteStats.Received,
                    // An analysis gives one value per hour, and the minute values of that hour still show the previous analysis.
                    MinuteMean = minuteStats.Count > 0 && hour.Sample is null ? minuteStats.Sum / minuteStats.Count : null,
                    MinuteMin = hour.Sample is null ? minuteStats.Low : null,
                    MinuteMax = hour.Sample is null ? minuteStats.High : null,
                    MinuteTotal = hour.Sample is null ? minuteStats.Total : null,
                };
            // Before the first minute value is kept, nothing is known of minutes.
            else if (at < firstMinute)
                hour = hour with { Minutes = 60, MinutesReceived = 60 };
            if (cell.Revision > 0 && at >= from && FindEarlierMax(cell.Mn, at, code, hour.Value, JudgedValue) is { } earlier)
                hour = hour with { Earlier = earlier };
            hours.Add(hour);
        }
        return new FactorSeries(code, outlet.Medium, limit is { Range: { Low: null, High: var high } } ? high : null, StepOfScale(scale), hours)
        {
            ReferenceOxygen = reference,
            // An imported export contains whatever its platform shows, so imported factors count as registered.
            Registered = registered || rows.Values.All(row => !row.Cells.TryGetValue(code, out var cell) || cell.Reading.Imported),
            MinutesKept = minutes.Count > 0 && outlet.Medium == Medium.Air,
            Days = days.Where(day => day.Key.Item2 == code && JudgedValue(day.Value) is not null)
                .ToDictionary(day => day.Key.Item1, day => JudgedValue(day.Value)!.Value),
        };
    }

    // The highest value in earlier revisions of the hour, because the value first sent may have exceeded the limit.
    private decimal? FindEarlierMax(string mn, DateTime at, string code, decimal? now, Func<FactorReading, decimal?> judged) =>
        readings
            .ListRevisions(mn, PeriodKind.Hour, BeijingTime.InstantOf(at))
            .Select(old => old.Find(code))
            .OfType<FactorReading>()
            .Where(old => old.Flag is 'N' or 'T')
            .Select(judged)
            .OfType<decimal>()
            .Where(old => old != now)
            .Select(old => (decimal?)old)
            .Max();

    /// <summary>The limit a factor is checked against: of the hour, else of the day; the binding one.</summary>
    public static Limit? FindLimit(OutletLaw? law, string code) =>
        law is null
            ? null
            : new[] { LimitPeriod.Hour, LimitPeriod.Day }
                .Select(period => law.Rules.Limits.ListFor(code, period).Where(limit => !limit.ManualOnly && limit.IsBinding).MinBy(limit => limit.Range.High))
                .FirstOrDefault(limit => limit is not null);

    /// <summary>Chinese name of a factor.</summary>
    public static string NameOf(string code) => code.Length == 0 ? FindingTitle.SeveralFactors : ReadSource.NameOf(code);

    private Dictionary<DateTime, Row> ReadHourRows(IReadOnlyList<Station> outletStations, string outletId, DateTime from, DateTime until)
    {
        var rows = new Dictionary<DateTime, Row>();
        foreach (var (station, reading, binding) in ListReadings(outletStations, outletId, PeriodKind.Hour, from, until))
        {
            var clock = BeijingTime.ClockOf(reading.Time);
            var at = clock.Date.AddHours(clock.Hour);
            if (!rows.TryGetValue(at, out var row))
                rows[at] = row = new Row();
            foreach (var factor in reading.Factors)
                if (binding.Codes.Count == 0 || binding.Codes.Contains(factor.Code))
                    row.Cells.TryAdd(factor.Code, (factor, station.Mn, reading.Revision));
        }
        // When a file was imported says nothing of when its values were measured.
        foreach (
            var reading in imported.LoadJudged(outletId, BeijingTime.InstantOf(from), BeijingTime.InstantOf(until)).Where(each => each.Kind == PeriodKind.Hour)
        )
        {
            var at = BeijingTime.ClockOf(reading.Time);
            if (!rows.TryGetValue(at, out var row))
                rows[at] = row = new Row();
            foreach (var factor in reading.Factors)
                row.Cells.TryAdd(factor.Code, (factor with { ReceivedAt = default }, "", 0));
        }
        return rows;
    }

    // Loggers of record come first, so their values take precedence.
    private IEnumerable<(Station Station, Reading Reading, StationBinding Binding)> ListReadings(
        IReadOnlyList<Station> outletStations,
        string outletId,
        PeriodKind kind,
        DateTime from,
        DateTime until
    ) =>
        from station in outletStations
            .OrderByDescending(station => station.Bindings.Any(binding => binding.OutletId == outletId && binding.Record))
            .ThenBy(station => station.Mn, StringComparer.Ordinal)
        from reading in readings.Of(station.Mn, kind, BeijingTime.InstantOf(@from), BeijingTime.InstantOf(until))
        let binding = station.Bindings.FirstOrDefault(each => each.OutletId == outletId && each.IsValidOn(BeijingTime.DayOf(reading.Time)))
        where binding != null
        select (station, reading, binding);

    private Dictionary<(DateTime, string), Minutes> SummariseMinutes(
        IReadOnlyList<Station> outletStations,
        string outletId,
        DateTime from,
        DateTime until,
        OutletLaw? law
    )
    {
        var all = new Dictionary<(DateTime, string), Minutes>();
        var validFlags = law?.Rules.Validity.ValidFlags;
        foreach (var (station, reading, binding) in ListReadings(outletStations, outletId, PeriodKind.Minute, from, until))
        {
            var (clock, interval) = (BeijingTime.ClockOf(reading.Time), Math.Max(1, (int)station.MinInterval.TotalMinutes));
            var hour = clock.Date.AddHours(clock.Hour);
            foreach (var factor in reading.Factors)
            {
                if (binding.Codes.Count > 0 && !binding.Codes.Contains(factor.Code))
                    continue;
                if (!all.TryGetValue((hour, factor.Code), out var minuteStats))
                    all[(hour, factor.Code)] = minuteStats = new Minutes();
                minuteStats.Received += interval;
                if (factor.Total is { } part)
                    minuteStats.Total = (minuteStats.Total ?? 0m) + part;
                var counts = validFlags is null ? factor.Flag is 'N' or 'T' : validFlags.Contains(factor.Flag.ToString());
                if (!counts || factor.Value is not { } value)
                    continue;
                minuteStats.Valid += interval;
                (minuteStats.Sum, minuteStats.Count) = (minuteStats.Sum + value, minuteStats.Count + 1);
                (minuteStats.Low, minuteStats.High) = (
                    minuteStats.Low is { } low ? Math.Min(low, value) : value,
                    minuteStats.High is { } high ? Math.Max(high, value) : value
                );
            }
        }
        return all;
    }

    private Dictionary<(DateOnly, string), FactorReading> ReadDayValues(IReadOnlyList<Station> outletStations, string outletId, DateTime from, DateTime until)
    {
        var days = new Dictionary<(DateOnly, string), FactorReading>();
        foreach (var (_, reading, binding) in ListReadings(outletStations, outletId, PeriodKind.Day, from, until))
        foreach (var factor in reading.Factors)
            if (binding.Codes.Count == 0 || binding.Codes.Contains(factor.Code))
                days.TryAdd((BeijingTime.DayOf(reading.Time), factor.Code), factor);
        return days;
    }

    private static decimal? OtherFactorValue(Row row, string code, string self) =>
        code != self && row.Cells.TryGetValue(code, out var cell) && cell.Reading.Flag is 'N' or 'T' ? cell.Reading.Value : null;

    private static bool IsStopped(IReadOnlyList<Mark> stops, string code, DateTime hour)
    {
        var (start, end) = (BeijingTime.InstantOf(hour), BeijingTime.InstantOf(hour.AddHours(1)));
        foreach (var mark in stops)
            if (mark.Placed.Covers(code) && (mark.ToAt < end ? mark.ToAt : end) - (mark.FromAt > start ? mark.FromAt : start) > TimeSpan.FromMinutes(15))
                return true;
        return false;
    }

    // The smallest step is learnt from the values as sent (ruling M19).
    private static decimal StepOfScale(int scale)
    {
        var step = 1m;
        for (var n = 0; n < scale; n++)
            step /= 10m;
        return step;
    }
}
