using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Readings for a loop over many outlets that knows what it will ask for. The first question about a span fetches those after it with the same
/// query; a span that was not announced is read by itself. For one thread and one loop, since what was fetched does not follow later packets.</summary>
internal sealed class ReadAhead
{
    // Bounds the memory of one query.
    private const int SlotsAtOnce = 10_000;

    private readonly IReadingStore store;
    private readonly Func<StoredReading, Reading> show;
    private readonly Dictionary<ReadingSpan, (List<ReadingSpan> Group, int Place)> places = [];
    private readonly Dictionary<(PeriodKind, bool), (List<ReadingSpan> Group, Func<int, IReadOnlyList<StoredReading>>? At)> fetched = [];

    /// <param name="spans">In the order in which they will be asked for.</param>
    public ReadAhead(IReadingStore store, Func<StoredReading, Reading> show, IEnumerable<ReadingSpan> spans)
    {
        (this.store, this.show) = (store, show);
        foreach (var alike in spans.Distinct().GroupBy(span => (span.Kind, span.LastOnly)))
        {
            var (group, slots) = (new List<ReadingSpan>(), 0L);
            foreach (var span in alike)
            {
                if (slots >= SlotsAtOnce)
                    (group, slots) = ([], 0);
                places[span] = (group, group.Count);
                group.Add(span);
                slots += span.LastOnly ? 1 : Math.Max(1, (span.Until - span.From) / Slot.Length(span.Kind));
            }
        }
    }

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<Reading> Of(ReadingSpan span) => [.. (Announced(span) ?? Alone(span)).Select(show)];

    private IReadOnlyList<StoredReading>? Announced(ReadingSpan span)
    {
        // Taken out, so that a logger of several outlets does not have its whole group fetched again.
        if (!places.Remove(span, out var known))
            return null;
        if (!fetched.TryGetValue((span.Kind, span.LastOnly), out var last) || last.Group != known.Group)
            fetched[(span.Kind, span.LastOnly)] = last = (known.Group, store.ReadTogether(known.Group));
        return last.At?.Invoke(known.Place);
    }

    private IReadOnlyList<StoredReading> Alone(ReadingSpan span) =>
        !span.LastOnly ? store.Read(span.Mn, span.Kind, span.From, span.Until)
        : store.Latest(span.Mn, span.Kind, span.From, span.Until) is { } last ? [last]
        : [];
}
