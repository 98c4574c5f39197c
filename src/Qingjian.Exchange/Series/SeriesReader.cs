using Qingjian.Ambient.Contract;

namespace Qingjian.Exchange.Series;

/// <summary>One factor of a place in one period.</summary>
/// <param name="At">Start of the period, Beijing time.</param>
/// <param name="Length">Zero for a sample.</param>
/// <param name="Sent">The full reading from the logger or the imported file; null at a site.</param>
/// <param name="Revision">How often the logger changed a value of the period.</param>
internal sealed record Measurement(string Code, DateTimeOffset At, TimeSpan Length, decimal? Value, FactorReading? Sent = null, int Revision = 0);

/// <param name="Values">Of whole periods, in no order.</param>
/// <param name="Rest">What is still to be read; null at the end.</param>
internal sealed record Portion(IReadOnlyList<Measurement> Values, Stretch? Rest);

/// <summary>Reads the values of a place from either end of a stretch. Time range, order and limit are passed down to the stores.</summary>
internal sealed class SeriesReader(IReadings readings, IImportedReadings imported, ISites sites, ISiteTimes times)
{
    // The store of the loggers counts seconds from 1970.
    private static readonly Stretch LoggerStoreRange = Stretch.Since(DateTimeOffset.UnixEpoch);

    public async Task<Portion> ReadPortion(Place place, Cadence cadence, Stretch stretch, int max, bool newestFirst, CancellationToken ct) =>
        place is OutletPlace outlet
            ? await ReadOutlet(outlet, cadence, stretch, max, newestFirst, ct)
            : await ReadSite(place.Id, cadence, stretch, max, newestFirst, ct);

    private async Task<Portion> ReadSite(string id, Cadence cadence, Stretch stretch, int max, bool newestFirst, CancellationToken ct)
    {
        var (period, length) = cadence is Cadence.Hour ? (SitePeriod.Hour, TimeSpan.FromHours(1)) : (SitePeriod.Sample, TimeSpan.Zero);
        var starts = await times.ListTimes(id, period, stretch.From, stretch.Until, max, newestFirst, ct);
        var rows = starts.Count == 0 ? [] : await sites.Readings([id], period, starts.Min(), starts.Max() + Stretch.Tick, ct);
        return new(
            [.. from row in rows from pair in row.Values select new Measurement(pair.Key, row.At.ToOffset(BeijingTime.Offset), length, pair.Value)],
            starts.Count == max ? stretch.RemainingAfter(starts[^1], newestFirst) : null
        );
    }

    // The series continues across replaced loggers; if two report at once, the logger of record wins. Imported values fill the periods that no logger reported.
    private async Task<Portion> ReadOutlet(OutletPlace place, Cadence cadence, Stretch stretch, int max, bool newestFirst, CancellationToken ct)
    {
        var (kind, length) = KindOf(cadence, place.Loggers[0]);
        var importedRows = await imported.Take(place.Id, kind, stretch.From, stretch.Until, max, newestFirst, ct);
        var pages = place.Loggers.Select(logger => (Logger: logger, Rows: ReadLoggerRows(logger))).ToList();
        var ends = pages.Where(page => page.Rows.Count == max).Select(page => page.Rows[^1].Time).ToList();
        if (importedRows.Count == max)
            ends.Add(importedRows[^1].Time);
        Stretch? rest = ends.Count == 0 ? null : stretch.RemainingAfter(newestFirst ? ends.Max() : ends.Min(), newestFirst);
        var loggerValues = pages.SelectMany(page =>
            ToRankedValues(place, page.Logger, KindOf(cadence, page.Logger).Length, page.Rows.Where(row => rest?.Contains(row.Time) != true))
        );
        // Most series have one source, and nothing to decide.
        if (importedRows.Count == 0 && pages.Count(page => page.Rows.Count > 0) <= 1)
            return new([.. loggerValues.Select(each => each.Value)], rest);
        var values = loggerValues.OrderByDescending(each => each.Rank).Select(each => each.Value);
        var importedValues =
            from row in importedRows
            where rest?.Contains(row.Time) != true
            from factorReading in row.Factors
            select new Measurement(factorReading.Code, row.Time, length, factorReading.Value, factorReading);
        return new([.. values.Concat(importedValues).DistinctBy(value => (value.At, value.Code))], rest);

        IReadOnlyList<Reading> ReadLoggerRows(Station logger) =>
            stretch.Intersect(place.DaysOf(logger)).Intersect(LoggerStoreRange) is { IsEmpty: false } loggerStretch
                ? readings.Take(
                    logger.Mn,
                    KindOf(cadence, logger).Kind,
                    RoundUpToSecond(loggerStretch.From),
                    RoundUpToSecond(loggerStretch.Until),
                    max,
                    newestFirst
                )
                : [];
    }

    private static IEnumerable<(Measurement Value, (bool OfRecord, bool Active) Rank)> ToRankedValues(
        OutletPlace place,
        Station logger,
        TimeSpan length,
        IEnumerable<Reading> rows
    )
    {
        foreach (var row in rows)
        {
            var day = BeijingTime.DayOf(row.Time);
            foreach (var factor in row.Factors)
                if (logger.OutletOf(factor.Code, day) is { } binding && binding.OutletId == place.Id)
                    yield return (
                        new(factor.Code, row.Time, length, factor.Value, factor, row.Revision),
                        (binding.Record, logger.State == MonitorState.Active)
                    );
        }
    }

    public static (PeriodKind Kind, TimeSpan Length) KindOf(Cadence cadence, Station logger) =>
        cadence switch
        {
            Cadence.Minute => (PeriodKind.Minute, logger.MinInterval),
            Cadence.Hour => (PeriodKind.Hour, TimeSpan.FromHours(1)),
            _ => (PeriodKind.Day, TimeSpan.FromDays(1)),
        };

    private static DateTimeOffset RoundUpToSecond(DateTimeOffset at) =>
        DateTimeOffset.FromUnixTimeSeconds(at.AddTicks(TimeSpan.TicksPerSecond - 1).ToUnixTimeSeconds());
}
