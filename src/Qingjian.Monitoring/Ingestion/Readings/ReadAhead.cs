using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Prefetches readings for a loop over many outlets that announces the spans it will read. The first read of a span fetches the following spans with
/// the same query; a span that was not announced is read singly. For one thread and one loop only, since fetched readings do not reflect later
/// packets.</summary>
internal sealed class ReadAhead
{
    // Bounds the memory of one query.
    private const int MaxSlotsPerQuery = 10_000;

    private readonly IReadingStore store;
    private readonly Func<StoredReading, Reading> toReading;
    private readonly Dictionary<ReadingSpan, (List<ReadingSpan> Group, int Place)> places = [];
    private readonly Dictionary<(PeriodKind, bool), (List<ReadingSpan> Group, Func<int, IReadOnlyList<StoredReading>>? At)> fetched = [];

    /// <param name="spans">In the order in which they will be asked for.</param>
    public ReadAhead(IReadingStore store, Func<StoredReading, Reading> toReading, IEnumerable<ReadingSpan> spans)
    {
        (this.store, this.toReading) = (store, toReading);
        foreach (var sameKind in spans.Distinct().GroupBy(span => (span.Kind, span.LastOnly)))
        {
            var (group, slots) = (new List<ReadingSpan>(), 0L);
            foreach (var span in sameKind)
            {
                if (slots >= MaxSlotsPerQuery)
                    (group, slots) = ([], 0);
                places[span] = (group, group.Count);
                group.Add(span);
                slots += span.LastOnly ? 1 : Math.Max(1, (span.Until - span.From) / Slot.Length(span.Kind));
            }
        }
    }

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<Reading> Read(ReadingSpan span) => [.. (ReadAnnounced(span) ?? ReadSingly(span)).Select(toReading)];

    private IReadOnlyList<StoredReading>? ReadAnnounced(ReadingSpan span)
    {
        // The span is removed, so that a logger of several outlets does not have its whole group fetched again.
        if (!places.Remove(span, out var known))
            return null;
        if (!fetched.TryGetValue((span.Kind, span.LastOnly), out var last) || last.Group != known.Group)
            fetched[(span.Kind, span.LastOnly)] = last = (known.Group, store.ReadTogether(known.Group));
        return last.At?.Invoke(known.Place);
    }

    private IReadOnlyList<StoredReading> ReadSingly(ReadingSpan span) =>
        !span.LastOnly ? store.Read(span.Mn, span.Kind, span.From, span.Until)
        : store.FindLatest(span.Mn, span.Kind, span.From, span.Until) is { } last ? [last]
        : [];
}
