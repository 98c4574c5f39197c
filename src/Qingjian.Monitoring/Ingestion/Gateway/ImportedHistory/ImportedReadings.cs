using Qingjian.Hj212;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;

/// <summary>The current imported values: for each factor and period, the value of the latest file that was not undone.</summary>
internal sealed class ImportedReadings(GatewayDb db, FlagMeanings meanings) : IImportedReadings
{
    /// <summary>The periods of an outlet, oldest first, including those that earlier versions imported.</summary>
    public async Task<List<Reading>> LoadReadings(string outletId, PeriodKind kind, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        var legacyRows = await db
            .PastReadings.AsNoTracking()
            .Where(row => row.OutletId == outletId && row.Kind == kind && row.Time >= from && row.Time < until)
            .ToListAsync(ct);
        var spans = await QuerySpans([outletId], from, until).ToListAsync(ct);
        var rows = spans.Count == 0 ? [] : await QueryRows([outletId], [kind], from, until).ToListAsync(ct);
        var all = new SortedDictionary<DateTimeOffset, Reading>(MergeRows(spans, rows).ToDictionary(each => each.Reading.Time, each => each.Reading));
        foreach (var row in legacyRows)
        {
            var time = row.Time.ToOffset(BeijingTime.Offset);
            var factors = row.Figures.Select(figure => new FactorReading(figure.Key, row.Flag)
            {
                Value = figure.Value,
                Imported = true,
                ReceivedAt = row.MadeAt,
            });
            all[time] = new("", kind, time, 0, [.. (all.GetValueOrDefault(time)?.Factors ?? []).UnionBy(factors, factor => factor.Code)]);
        }
        return [.. all.Values];
    }

    /// <summary>The hours and days of some outlets that the bureau has asked to have judged, by outlet.</summary>
    public async Task<ILookup<string, Reading>> LoadJudged(IReadOnlyCollection<string> outlets, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        var spans = await QuerySpans(outlets, from, until).ToListAsync(ct);
        return FilterJudged(spans, QueryJudgedRows(spans, from, until) is { } rows ? await rows.ToListAsync(ct) : []);
    }

    /// <summary>The judged hours and days of one outlet, read synchronously for the models.</summary>
    public IEnumerable<Reading> LoadJudged(string outletId, DateTimeOffset from, DateTimeOffset until)
    {
        var spans = QuerySpans([outletId], from, until).ToList();
        return FilterJudged(spans, QueryJudgedRows(spans, from, until)?.ToList() ?? [])[outletId];
    }

    /// <summary>One factor as judging and pages read it.</summary>
    public FactorReading ToFactorReading(string code, ImportedValue value, DateOnly day, ImportedFrom from)
    {
        var meaning = value.Flag is { Length: > 1 } flag ? meanings.FindMeaning("", flag, FlagTable.Edition2025, day) : null;
        var known = Pollutants.Find(code);
        return new(code, meaning?.ReadAs ?? value.Flag?[0] ?? 'N')
        {
            Meaning = meaning,
            Value = value.Value,
            Converted = value.Converted,
            Total = value.Total,
            ValidHours = value.Hours,
            Suspect = known is not null && new[] { value.Value, value.Converted }.OfType<decimal>().Any(known.IsSuspect),
            Imported = true,
            From = from,
        };
    }

    /// <summary>Converts a factor reading back into the imported value it was built from.</summary>
    public static ImportedValue ToImportedValue(FactorReading factor) =>
        new(factor.Value, factor.Converted, factor.Total, factor.FlagText == "N" ? null : factor.FlagText, factor.ValidHours);

    public async Task<IReadOnlyList<ImportedReading>> Take(
        string outletId,
        PeriodKind kind,
        DateTimeOffset from,
        DateTimeOffset until,
        int max,
        bool newestFirst,
        CancellationToken ct
    )
    {
        var ranks = db.ImportedSpans.Where(span => span.OutletId == outletId && !span.Undone).Select(span => span.Rank);
        var times = db
            .PastReadings.Where(row => row.OutletId == outletId && row.Kind == kind && row.Time >= from && row.Time < until)
            .Select(row => row.Time)
            .Union(QueryRows([outletId], [kind], from, until).Where(row => ranks.Contains(row.Rank)).Select(row => row.Time));
        if (await (newestFirst ? times.OrderByDescending(time => time) : times.OrderBy(time => time)).Take(max).ToListAsync(ct) is not [_, ..] found)
            return [];
        var periods = (await LoadReadings(outletId, kind, found.Min(), found.Max().AddSeconds(1), ct)).ConvertAll(reading =>
            ToImportedReading(outletId, reading)
        );
        if (newestFirst)
            periods.Reverse();
        return periods;
    }

    public async Task<long> FindLastPosition(CancellationToken ct) => await db.Set<PastChange>().MaxAsync(change => (long?)change.Position, ct) ?? 0;

    public async Task<IReadOnlyList<ImportedReading>> ListChanged(long after, long last, CancellationToken ct)
    {
        var changes = await db.Set<PastChange>()
            .AsNoTracking()
            .Where(change => change.Position > after && change.Position <= last)
            .OrderBy(change => change.Position)
            .ToListAsync(ct);
        var currentReadings = new Dictionary<(string, PeriodKind, DateTimeOffset), Reading>();
        foreach (var same in changes.GroupBy(change => (change.OutletId, change.Kind, change.Time.Year, change.Time.Month)))
        foreach (
            var reading in await LoadReadings(
                same.Key.OutletId,
                same.Key.Kind,
                same.Min(change => change.Time),
                same.Max(change => change.Time).AddSeconds(1),
                ct
            )
        )
            currentReadings[(same.Key.OutletId, same.Key.Kind, reading.Time)] = reading;
        return
        [
            .. from change in changes
            let reading = currentReadings.GetValueOrDefault((change.OutletId, change.Kind, change.Time))
            where reading is not null
            select ToImportedReading(change.OutletId, reading),
        ];
    }

    public async Task<IReadOnlyList<string>> ListJudgedFiles(string outletId, DateOnly first, DateOnly last, CancellationToken ct) =>
        await QuerySpans([outletId], BeijingTime.StartOf(first), BeijingTime.StartOf(last.AddDays(1)))
            .Where(span => span.Judged && span.FileId != "")
            .OrderBy(span => span.Rank)
            .Select(span => span.FileId)
            .ToListAsync(ct);

    private IQueryable<ImportedSpan> QuerySpans(IReadOnlyCollection<string> outlets, DateTimeOffset from, DateTimeOffset until)
    {
        var (first, last) = (BeijingTime.DayOf(from), BeijingTime.DayOf(until.AddTicks(-1)));
        return db.ImportedSpans.AsNoTracking().Where(span => outlets.Contains(span.OutletId) && span.LastDay >= first && span.FirstDay <= last && !span.Undone);
    }

    private IQueryable<ImportedRow> QueryRows(List<string> outlets, List<PeriodKind> kinds, DateTimeOffset from, DateTimeOffset until) =>
        db.ImportedRows.AsNoTracking().Where(row => outlets.Contains(row.OutletId) && kinds.Contains(row.Kind) && row.Time >= from && row.Time < until);

    // Null for nearly all outlets, in which case no further query is made.
    private IQueryable<ImportedRow>? QueryJudgedRows(List<ImportedSpan> spans, DateTimeOffset from, DateTimeOffset until) =>
        spans.Where(span => span.Judged).Select(span => span.OutletId).Distinct().ToList() is [_, ..] outlets
            ? QueryRows(outlets, [PeriodKind.Hour, PeriodKind.Day], from, until)
            : null;

    private ILookup<string, Reading> FilterJudged(List<ImportedSpan> spans, List<ImportedRow> rows) =>
        MergeRows(spans, rows)
            .Select(each => (each.OutletId, Reading: each.Reading with { Factors = [.. each.Reading.Factors.Where(factor => factor.From!.Judged)] }))
            .Where(each => each.Reading.Factors.Count > 0)
            .ToLookup(each => each.OutletId, each => each.Reading);

    private IEnumerable<(string OutletId, Reading Reading)> MergeRows(List<ImportedSpan> spans, List<ImportedRow> rows)
    {
        var spanOf = spans.ToDictionary(span => (span.OutletId, span.Rank));
        foreach (var period in rows.Where(row => spanOf.ContainsKey((row.OutletId, row.Rank))).GroupBy(row => (row.OutletId, row.Kind, row.Time)))
        {
            var factors = new OrderedDictionary<string, FactorReading>();
            foreach (var row in period.OrderBy(row => row.Rank).ThenBy(row => row.Line))
            foreach (var (code, value) in row.Figures)
            {
                var (span, earlier) = (spanOf[(row.OutletId, row.Rank)], factors.GetValueOrDefault(code));
                var from = new ImportedFrom(span.FileId, span.FileName, row.Place, span.Judged || earlier?.From!.Judged == true);
                factors[code] = ToFactorReading(
                    code,
                    value.MergeOver(earlier is null ? null : ToImportedValue(earlier)),
                    BeijingTime.DayOf(row.Time),
                    from
                ) with
                {
                    ReceivedAt = span.MadeAt,
                };
            }
            yield return (period.Key.OutletId, new("", period.Key.Kind, period.Key.Time.ToOffset(BeijingTime.Offset), 0, [.. factors.Values]));
        }
    }

    private static ImportedReading ToImportedReading(string outletId, Reading reading) =>
        new(
            outletId,
            reading.Kind,
            reading.Time,
            reading.Factors.Select(factor => factor.Flag).FirstOrDefault(flag => flag != 'N', 'N'),
            reading.Factors.Where(factor => factor.Value is not null).ToDictionary(factor => factor.Code, factor => factor.Value!.Value),
            reading.Factors.Max(factor => factor.ReceivedAt).ToOffset(BeijingTime.Offset)
        )
        {
            Factors = reading.Factors,
        };
}
