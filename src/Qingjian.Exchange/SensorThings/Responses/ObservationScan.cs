using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.SensorThings.Responses;

/// <summary>Scans the observations of some streams. The stores are read lazily, one page at a time.</summary>
internal sealed class ObservationScan(SeriesReader reader, Effort effort)
{
    private const int LongestPage = 1_000,
        MaxHeld = 200_000;

    // The streams of a place are expanded one after the other, and all ask for the same first page.
    private readonly Dictionary<Cadence, ((string, Stretch, int, bool) Asked, Portion Portion)> last = [];

    // The factors found in each fully read series. A stream proves empty only at the end of its series, so the result is reused for the series' other streams.
    private readonly Dictionary<(string Place, Cadence, Stretch), HashSet<string>> factorsOf = [];

    public static int Compare((string Stream, DateTimeOffset At) a, (string Stream, DateTimeOffset At) b, bool newestFirst) =>
        a.At == b.At ? string.CompareOrdinal(a.Stream, b.Stream)
        : newestFirst ? b.At.CompareTo(a.At)
        : a.At.CompareTo(b.At);

    /// <summary>Yields the observations by time, then by stream.</summary>
    /// <param name="wanted">How many will probably be looked at.</param>
    public async IAsyncEnumerable<Observation> Of(IReadOnlyList<Datastream> streams, Stretch stretch, bool newestFirst, int wanted)
    {
        var order = Comparer<Observation>.Create((a, b) => Compare((a.Stream.Id, a.At), (b.Stream.Id, b.At), newestFirst));
        var heads = new PriorityQueue<IAsyncEnumerator<Observation>, Observation>(order);
        foreach (var one in SeriesOf(streams, stretch))
            await Advance(Pages(one).GetAsyncEnumerator());
        while (heads.TryDequeue(out var cursor, out var next))
        {
            yield return next;
            await Advance(cursor);
        }

        async Task Advance(IAsyncEnumerator<Observation> cursor)
        {
            if (await cursor.MoveNextAsync())
                heads.Enqueue(cursor, cursor.Current);
        }

        // A page of every series is held at once, so pages get shorter as streams increase.
        async IAsyncEnumerable<Observation> Pages(Datastream[] series)
        {
            var (key, factors) = ((series[0].Place.Id, series[0].Cadence, stretch), new HashSet<string>());
            if (factorsOf.TryGetValue(key, out var known) && !Array.Exists(series, stream => known.Contains(stream.Factor.Code)))
                yield break;
            var (max, longest) = (wanted / streams.Count + 1, Math.Clamp(MaxHeld / streams.Count, 1, LongestPage));
            for (Stretch? rest = stretch; rest is { IsEmpty: false } left; max *= 2)
            {
                max = Math.Min(max, longest);
                (var page, rest) = await Page(series, left, newestFirst, max, left == stretch);
                factors.UnionWith(last[key.Cadence].Portion.Values.Select(value => value.Code));
                page.Sort(order);
                foreach (var seen in page)
                    yield return seen;
            }
            factorsOf[key] = factors;
        }
    }

    /// <summary>Yields all observations, one series after the other. Once there prove to be many, a far too large request is refused before the rest is
    /// read.</summary>
    public async IAsyncEnumerable<Observation> InAnyOrder(IReadOnlyList<Datastream> streams, Stretch stretch, bool newestFirst)
    {
        var (all, before, weighed) = (SeriesOf(streams, stretch), effort.Values, false);
        foreach (var series in all)
            for (Stretch? rest = stretch; rest is { IsEmpty: false } left; )
            {
                (var page, rest) = await Page(series, left, newestFirst, LongestPage, left == stretch);
                if (!weighed && effort.Values - before > effort.OfOnePage / 5)
                {
                    await Weigh(all, stretch, effort.Values - before);
                    weighed = true;
                }
                foreach (var seen in page)
                    yield return seen;
            }
    }

    // A store is read by place and cadence, with all its factors.
    private List<Datastream[]> SeriesOf(IReadOnlyList<Datastream> streams, Stretch stretch)
    {
        List<Datastream[]> series = stretch.IsEmpty ? [] : [.. streams.GroupBy(stream => (stream.Place.Id, stream.Cadence)).Select(same => same.ToArray())];
        effort.ExpectSeries(series.Count);
        return series;
    }

    // Estimates the values from the first to the last period of each series, as if none were missing; samples are assumed to come once a day.
    private async Task Weigh(List<Datastream[]> all, Stretch stretch, int read)
    {
        var due = 0.0;
        foreach (var (place, _, cadence) in all.Select(series => series[0]))
        {
            if (
                (await reader.Take(place, cadence, stretch, 1, newestFirst: false, effort.Stop)).Values is [var first, ..]
                && (await reader.Take(place, cadence, stretch, 1, newestFirst: true, effort.Stop)).Values is [var newest, ..] factors
            )
                due += factors.Count * (1 + (newest.At - first.At) / (newest.Length > TimeSpan.Zero ? newest.Length : TimeSpan.FromDays(1)));
            effort.ExpectValues(due - read);
        }
    }

    private async Task<(List<Observation>, Stretch?)> Page(Datastream[] streams, Stretch stretch, bool newestFirst, int max, bool first)
    {
        var (place, cadence) = (streams[0].Place, streams[0].Cadence);
        var asked = (place.Id, stretch, max, newestFirst);
        if (!last.TryGetValue(cadence, out var known) || known.Asked != asked)
        {
            known = last[cadence] = (asked, await reader.Take(place, cadence, stretch, max, newestFirst, effort.Stop));
            await effort.Read(known.Portion.Values.Count, first);
        }
        var page = known.Portion.Values.Join(streams, value => value.Code, stream => stream.Factor.Code, (value, stream) => new Observation(stream, value));
        return ([.. page], known.Portion.Rest);
    }
}
