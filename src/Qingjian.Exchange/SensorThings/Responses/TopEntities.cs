using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.SensorThings.Queries;

namespace Qingjian.Exchange.SensorThings.Responses;

/// <summary>The first entities in a query's order, up to one past its page. No others are held in memory, however many are offered.</summary>
internal sealed class TopEntities
{
    private const int MaxHeld = 200_000;

    private readonly Query query;
    private readonly Network network;
    private readonly PriorityQueue<object, Rank> lastFirst;
    private int offeredCount;

    public TopEntities(Query query, Network network)
    {
        (this.query, this.network) = (query, network);
        lastFirst = new(Comparer<Rank>.Create((a, b) => Compare(b, a)));
    }

    private readonly record struct Rank(object Entity, object?[] Keys, int Arrival);

    public int Count => lastFirst.Count;

    /// <summary>The page is full, and another follows.</summary>
    public bool AreMore => Count > query.Skip + query.Top;

    public void Offer(object entity)
    {
        var rank = new Rank(entity, new object?[query.Order.Count], offeredCount++);
        for (var at = 0; at < rank.Keys.Length; at++)
            rank.Keys[at] = query.Order[at].By.Evaluate([entity], network);
        if (AreMore)
            lastFirst.EnqueueDequeue(entity, rank);
        else
            lastFirst.Enqueue(entity, rank);
        if (Count > MaxHeld)
            throw UnansweredException.TooExpensive($"的 $skip 与 $top 合计超过{MaxHeld}");
    }

    public List<object> ToPage() =>
        [
            .. lastFirst
                .UnorderedItems.OrderBy(each => each.Priority, Comparer<Rank>.Create(Compare))
                .Skip(query.Skip)
                .Take(query.Top)
                .Select(each => each.Element),
        ];

    // Observations that tie in every ordering are sorted by time, whatever the order in which they were read.
    private int Compare(Rank a, Rank b)
    {
        for (var at = 0; at < a.Keys.Length; at++)
            if (Values.Order.Compare(a.Keys[at], b.Keys[at]) is not 0 and var sign)
                return query.Order[at].Descending ? -sign : sign;
        return (a.Entity, b.Entity) is (Observation one, Observation other)
            ? ObservationScan.Compare((one.Stream.Id, one.At), (other.Stream.Id, other.At), query.NewestFirst)
            : a.Arrival - b.Arrival;
    }
}
