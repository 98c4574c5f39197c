using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

// The readings of many loggers in one statement. To plan a statement costs the server several times as much as to find the rows of one logger.
internal sealed partial class PostgresReadingStore
{
    // Seconds.
    private const int ShortSpanSeconds = 6 * 3600;

    public Func<int, IReadOnlyList<StoredReading>>? ReadTogether(IReadOnlyList<ReadingSpan> spans)
    {
        var (kind, lastOnly) = (spans[0].Kind, spans[0].LastOnly);
        // The latest hour is read per logger, which reads only as many blocks as needed.
        if (lastOnly && kind == PeriodKind.Hour)
            return null;
        if (spans.Select(span => span.Mn).FirstOrDefault(mn => stations.FindCached(mn) is null) is { } unknown)
            stations.Find(unknown);
        var numbers = spans.Select(span => stations.FindCached(span.Mn) ?? -1).ToArray();
        var found = FetchBySpan(kind, numbers, [.. spans.Select(span => (span.From, span.Until))], lastOnly);
        return at => Unpack(found[at].OrderBy(row => row.Time), kind, spans[at].From, spans[at].Until);
    }

    // For a short span the planner would prefer the time index, which scans most of the table where late and live rows are mixed.
    private IEnumerable<FetchedRow> FetchForStations(PeriodKind kind, long from, long until, int[] numbers) =>
        numbers.Length > 0 && (Int128)until - from <= ShortSpanSeconds
            ? FetchBySpan(kind, numbers, Array.ConvertAll(numbers, _ => (from, until)), lastOnly: false).SelectMany(rows => rows)
            : Current(kind, from, until, "station = ANY($4)", numbers);

    // Returns the rows by the index of their span. ORDER BY makes it one primary key lookup per span, and the outer bounds keep the other months out of the
    // plan.
    private ILookup<int, FetchedRow> FetchBySpan(PeriodKind kind, int[] numbers, (long From, long Until)[] spans, bool lastOnly)
    {
        const string blocks = """
            UNION ALL (SELECT time, NULL, hours FROM monitoring.reading_block WHERE station = s.station AND time > s.reach AND time < s.until ORDER BY time)
            """;
        return Fetch(
                $"""
                SELECT r.time, s.place::integer - 1, r.rev, r.parts FROM unnest($4, $5, $6, $7) WITH ORDINALITY s (station, since, until, reach, place),
                LATERAL ((SELECT time, rev, parts FROM monitoring.reading
                    WHERE kind = $1 AND time >= $2 AND time < $3 AND station = s.station AND time >= s.since AND time < s.until
                    ORDER BY time {(lastOnly ? "DESC LIMIT 1" : "")}) {(kind == PeriodKind.Hour ? blocks : "")}) r
                """,
                (short)kind,
                spans.Min(span => span.From),
                spans.Max(span => span.Until),
                numbers,
                Array.ConvertAll(spans, span => span.From),
                Array.ConvertAll(spans, span => span.Until),
                Array.ConvertAll(spans, span => HourBlock.StartLowerBound(span.From))
            )
            .ToLookup(row => row.Station, row => row with { Station = numbers[row.Station] });
    }
}
