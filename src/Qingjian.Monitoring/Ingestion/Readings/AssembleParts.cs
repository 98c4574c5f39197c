using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Makes readings from split packets (PNUM, PNO). Each part's complete items count at once; when the last part arrives the whole message is read
/// again, which adds the items that were split. Used only by the thread that fills readings. Its memory is bounded by
/// <see cref="Hj212.Rulings.MostJoinedBytes"/> for a message and by <see cref="MaxBytes"/> in all.</summary>
internal sealed class AssembleParts(ProtocolRules rules, IStations stations, LinkBoard links, PackPacket pack)
{
    private const long MaxBytes = 64L << 20;

    private readonly Joiner joiner = new(rules.Rulings, rules.Terms, MaxBytes);
    private readonly HashSet<Origin> joinedOrigins = [];

    /// <summary>Whether some message still waits for parts.</summary>
    public bool IsWaiting => joiner.Open > 0;

    /// <summary>Takes a stored part and puts what can be read of it into the batch.</summary>
    public void AddPart(in Packet packet, PacketStatus status, Station station, Origin origin, List<IncomingReading> batch)
    {
        if (status == PacketStatus.Part)
            links.GetOrAdd(station.Mn).RecordFinding(Finding.SplitInsideItem, ToReceivedTime(origin));
        var set = joiner.Add(packet, status, ToReceivedTime(origin), origin);
        var readings = new List<IncomingReading>(1);
        if (set.Readable.IsEmpty || !TryRead(set, station, origin, readings))
            return;
        if (set.State is SplitState.Complete or SplitState.Joined)
            joinedOrigins.UnionWith(set.Tickets.OfType<Origin>().Where(part => part != origin));
        batch.AddRange(readings);
    }

    /// <summary>Called once per batch. Removes the parts whose whole message is also in the batch, as they need not be stored separately.</summary>
    public void DropJoined(List<IncomingReading> batch)
    {
        batch.RemoveAll(single => joinedOrigins.Contains(single.Part.Origin));
        joinedOrigins.Clear();
    }

    /// <summary>Remembers a part that arrived before the last shutdown, without making readings from it again.</summary>
    public void Remember(in Packet packet, PacketStatus status, Origin origin) => joiner.Add(packet, status, ToReceivedTime(origin), origin);

    /// <summary>Expires the messages that have waited too long: records a finding for the link and adds the complete items of the parts received.</summary>
    public void Expire(DateTimeOffset now, List<IncomingReading> batch)
    {
        foreach (var set in joiner.Expire(now))
        {
            if (stations.Find(set.Key.Mn) is not { } station)
                continue;
            if (set.State == SplitState.Waiting)
                links.GetOrAdd(station.Mn).RecordFinding(Finding.SplitIncomplete, now);
            if (set.Tickets is [.., Origin last] && !set.Readable.IsEmpty)
                TryRead(set, station, last, batch);
        }
    }

    private bool TryRead(SplitSet set, Station station, Origin origin, List<IncomingReading> readings)
    {
        // Whichever part came last, the message takes the QN time of its newest part.
        foreach (var ticket in set.Tickets)
            if (ticket is Origin part && part.QnTime > origin.QnTime)
                origin = origin with { QnTime = part.QnTime };
        return rules.Reader.TryRead(set.Readable.Span, out var packet) == PacketStatus.Sound && pack.TryPack(packet, station, origin, readings);
    }

    private static DateTimeOffset ToReceivedTime(Origin origin) => DateTimeOffset.FromUnixTimeMilliseconds(origin.ReceivedAt);
}
