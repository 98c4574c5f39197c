using System.Buffers;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Reads the whole flags of stored values from the raw packets that they came in.</summary>
internal sealed class RecoverFlags(IRawStore raw, IReadingStore store, ProtocolRules rules)
{
    private const int MaxPartsNearby = 2_000;

    /// <summary>Returns the cells whose flags were incomplete, with the whole flag. A cell whose packet is gone or can no longer be read is returned with its
    /// flag still truncated.</summary>
    public IEnumerable<Cell> RecoverCells(Station station, StoredReading reading)
    {
        foreach (var packetCells in reading.UnpackCells().Where(cell => cell.FlagIsIncomplete).GroupBy(cell => cell.Origin))
        {
            var sent = ReadSentCells(station, packetCells.Key);
            foreach (var cell in packetCells)
                if (sent.FindLast(each => each.Code == cell.Code) is { HasFlag: true, FlagIsIncomplete: false } completeCell)
                    yield return cell.WithFlagOf(completeCell);
                else if (cell.Marks.HasFlag(FactorMarks.CutFlag))
                    yield return cell;
        }
    }

    private List<Cell> ReadSentCells(Station station, Origin origin)
    {
        if (raw.Find(origin.Raw) is not { } stored || stored.ReceivedAt != origin.ReceivedAt || ReadSegment(stored) is not { } segment)
            return [];
        if (rules.Reader.TryRead(segment, out var packet) == PacketStatus.Refused)
            return [];
        var (pack, readings) = (new PackPacket(rules.Rulings, new PlaceAnalyses(store)), new List<IncomingReading>());
        foreach (var message in packet.IsSplit ? JoinSplitMessage(stored, packet.Command, origin.QnTime) : [segment])
            if (rules.Reader.TryRead(message, out var whole) == PacketStatus.Sound)
                pack.TryPack(whole, station, origin, readings);
        return PackedParts.Unpack(readings.Select(reading => reading.Part));
    }

    // The values of a split message are stored under its last part, so the parts before it are joined as they were then.
    private List<byte[]> JoinSplitMessage(RawPacket last, int command, long sentAt)
    {
        var within = (long)rules.Rulings.JoinWithin.TotalMilliseconds;
        var near = raw.List(new RawQuery(last.Mn, sentAt - within, sentAt + within, command, MaxPartsNearby));
        var before = raw.Find([.. near.Select(key => key.Id).Where(id => id.Value < last.Id.Value).OrderBy(id => id.Value)]);
        var (joiner, readable) = (new Joiner(rules.Rulings, rules.Terms), new List<byte[]>());
        foreach (var part in before.Append(last))
            if (ReadSegment(part) is { } segment && rules.Reader.TryRead(segment, out var packet) is var status and not PacketStatus.Refused && packet.IsSplit)
                AddIfReadable(joiner.Add(packet, status, DateTimeOffset.FromUnixTimeMilliseconds(part.ReceivedAt), part.Id));
        foreach (var set in joiner.Expire(DateTimeOffset.FromUnixTimeMilliseconds(last.ReceivedAt + 2 * within)))
            AddIfReadable(set);
        return readable;

        void AddIfReadable(SplitSet set)
        {
            if (!set.Readable.IsEmpty && set.Tickets.Contains(last.Id))
                readable.Add(set.Readable.ToArray());
        }
    }

    private byte[]? ReadSegment(RawPacket packet)
    {
        using var frames = rules.NewFrameReader();
        var input = new ReadOnlySequence<byte>(packet.Frame);
        return frames.GiveUp(ref input, out var frame) == FrameStatus.Complete ? frame.Segment.ToArray() : null;
    }
}
