using System.Net;
using Qingjian.Hj212;
using Qingjian.Judgement.Supervision;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>What is known of the line to one monitor: when it last spoke, how far its clock is off, what was counted and noticed. Written
/// by the session that reads, read by the pages. In a cluster each program counts for itself, and shows the sum with what the others have counted.</summary>
internal sealed class Link(string mn, LinkBoard board)
{
    private const int MaxRecentPackets = 64,
        MaxTimeWanted = 16;

    // A packet that waited in the logger makes its clock look slow, so the greatest difference within this window is taken as the true one.
    private static readonly TimeSpan ClockWindow = TimeSpan.FromMinutes(5);

    // Packets from two addresses within this time may come from two different loggers.
    private static readonly TimeSpan CloneWindow = TimeSpan.FromMinutes(10);

    private readonly Lock guard = new();
    private readonly List<StationSession> sessions = [];
    private readonly Dictionary<IPAddress, DateTimeOffset> peers = [];
    private readonly Dictionary<Finding, (DateTimeOffset Last, long Times)> findings = [];
    private readonly Dictionary<string, (DateTimeOffset Last, long Times)> refusals = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, long> counts = [];
    private readonly Queue<long> recent = new(MaxRecentPackets);
    private readonly HashSet<string> timeWanted = new(StringComparer.Ordinal);
    private volatile Part[] otherNodeParts = [];
    private DateTimeOffset? heardAt,
        lateAt,
        unencryptedAt;
    private DateTimeOffset clockSeenAt;
    private double tokens = double.NaN;
    private long tokensAt;
    private long packets;
    private bool changed;

    /// <summary>What another program knows of this line.</summary>
    private sealed record Part(string Node, LinkMemory Memory, int Connections);

    public string Mn => mn;

    /// <summary>When the last packet arrived at any gateway.</summary>
    public DateTimeOffset? LastPacketAt => otherNodeParts.Aggregate(heardAt, static (last, part) => Later(last, part.Memory.LastPacketAt));

    /// <summary>When values that came late were last stored, by whichever worker.</summary>
    public DateTimeOffset? LateAt => otherNodeParts.Aggregate(lateAt, static (last, part) => Later(last, part.Memory.LateAt));

    /// <summary>The number of its connections to this program.</summary>
    public int Connections
    {
        get
        {
            lock (guard)
                return sessions.Count;
        }
    }

    /// <summary>The other gateway that holds its newest connection; null when this program does, or nobody.</summary>
    public string? HeldBy =>
        otherNodeParts.Where(IsConnected).MaxBy(part => part.Memory.LastPacketAt) is { } part && (Connections == 0 || part.Memory.LastPacketAt > heardAt)
            ? part.Node
            : null;

    // Also checks that the gateway is running, because one that died could not report that its connections ended.
    private bool IsConnected(Part part) => part.Connections > 0 && board.Gateways.Contains(part.Node);

    private static DateTimeOffset? Later(DateTimeOffset? one, DateTimeOffset? other) => one is null || other > one ? other : one;

    public int LastCommand { get; private set; }

    /// <summary>The sender's clock minus ours, as the QN of its newest packets showed it; null before the first.</summary>
    public TimeSpan? ClockDifference { get; private set; }

    public long Packets => Interlocked.Read(ref packets);

    /// <summary>Two addresses sent for this MN within ten minutes (possible cloned logger).</summary>
    public DateTimeOffset? ClonedAt { get; private set; }

    public ProtocolVersion LastVersion { get; private set; }

    public DateTimeOffset? LastRefusedAt { get; private set; }

    /// <summary>The key of its last encrypted packet at this program.</summary>
    public StationKey? Key { get; set; }

    /// <summary>The key under which it asked for a new one (1014), until that request has been stored.</summary>
    public StationKey? AskedUnder { get; set; }

    public void RecordUnencrypted(DateTimeOffset at)
    {
        lock (guard)
            unencryptedAt = at;
    }

    /// <summary>The newest connection that matches; null when there is none.</summary>
    public StationSession? FindSession(Predicate<StationSession> fits)
    {
        lock (guard)
            return sessions.FindLast(fits);
    }

    public void RecordPacket(in Packet packet, FindingSet found, StationSession session, DateTimeOffset now)
    {
        lock (guard)
        {
            packets++;
            changed = true;
            heardAt = now;
            LastCommand = packet.Command;
            LastVersion = packet.Version;
            counts[packet.Command] = counts.GetValueOrDefault(packet.Command) + 1;
            UpdateClockDifference(packet, now);
            foreach (var finding in found)
                findings[finding] = (now, findings.GetValueOrDefault(finding).Times + 1);
            foreach (var (peer, at) in peers)
                if (!peer.Equals(session.Peer) && now - at < CloneWindow)
                    ClonedAt = now;
            foreach (var part in otherNodeParts)
                if (now - part.Memory.LastPacketAt < CloneWindow && HasOtherRecentPeer(part.Memory.Peers, session.Peer, now))
                    ClonedAt = now;
            peers[session.Peer] = now;
            if (peers.Count > 16)
                peers.Remove(peers.MinBy(known => known.Value).Key);
        }
    }

    private static bool HasOtherRecentPeer(IReadOnlyDictionary<string, DateTimeOffset> known, IPAddress peer, DateTimeOffset now) =>
        known.Any(each => now - each.Value < CloneWindow && each.Key != peer.ToString());

    /// <summary>A packet was refused for its time alone: that too shows what the station's clock says.</summary>
    public void RecordOutOfTime(in Packet packet, DateTimeOffset now)
    {
        lock (guard)
        {
            LastVersion = packet.Version;
            changed = true;
            UpdateClockDifference(packet, now);
        }
    }

    private void UpdateClockDifference(in Packet packet, DateTimeOffset now)
    {
        // An answer repeats our own QN. Old loggers send none; their realtime data say when they were sent.
        if (packet.Command is >= 9011 and <= 9014 || (packet.QnTime ?? (packet.Command == 2011 ? packet.DataTime : null)) is not { } packetTime)
            return;
        var difference = Times.ToInstant(packetTime) - now;
        if (ClockDifference is { } known && difference < known && now - clockSeenAt < ClockWindow)
            return;
        (ClockDifference, clockSeenAt) = (difference, now);
    }

    /// <summary>The station's clock has been set: its next packet shows it anew.</summary>
    public void MarkClockSet()
    {
        lock (guard)
            clockSeenAt = default;
    }

    /// <summary>The station asked for the time (1013).</summary>
    /// <param name="polId">Of the analyser that wants it; empty for the logger itself.</param>
    public void AskTime(string polId)
    {
        lock (guard)
            if (timeWanted.Count < MaxTimeWanted)
                timeWanted.Add(polId);
        board.AskTime();
    }

    /// <summary>The targets for which the station has requested the time and not yet received it.</summary>
    public IReadOnlyList<string> TimeWanted
    {
        get
        {
            lock (guard)
                return timeWanted.Count == 0 ? [] : [.. timeWanted];
        }
    }

    public void ClearTimeRequest(string polId)
    {
        lock (guard)
            timeWanted.Remove(polId);
    }

    /// <summary>Records a finding that no single packet shows.</summary>
    public void RecordFinding(Finding finding, DateTimeOffset at)
    {
        lock (guard)
        {
            findings[finding] = (at, findings.GetValueOrDefault(finding).Times + 1);
            changed = true;
        }
    }

    public void RecordLateData(DateTimeOffset at)
    {
        lock (guard)
            (lateAt, changed) = (at, true);
    }

    public void RecordRefusal(string reason, DateTimeOffset now)
    {
        lock (guard)
        {
            LastRefusedAt = now;
            changed = true;
            refusals[reason] = (now, refusals.GetValueOrDefault(reason).Times + 1);
        }
    }

    /// <summary>Remembers the ids of the newest packets, whatever time they claim.</summary>
    public void RecordStored(long rawId)
    {
        lock (guard)
        {
            changed = true;
            if (recent.Count == MaxRecentPackets)
                recent.Dequeue();
            recent.Enqueue(rawId);
        }
    }

    /// <summary>Takes one packet from the rate allowance. Returns how long to stop reading when the allowance is used up.</summary>
    public TimeSpan Throttle(int perSecond, int burst, long nowMilliseconds)
    {
        lock (guard)
        {
            if (double.IsNaN(tokens))
                (tokens, tokensAt) = (burst, nowMilliseconds);
            tokens = Math.Min(burst, tokens + (Math.Max(0, nowMilliseconds - tokensAt) * perSecond / 1000.0));
            tokensAt = nowMilliseconds;
            tokens--;
            return tokens >= 0 ? TimeSpan.Zero : TimeSpan.FromSeconds(-tokens / perSecond);
        }
    }

    /// <summary>Notes a session; returns the one to close when it is the third.</summary>
    public StationSession? Join(StationSession session, TimeSpan silentFor, DateTimeOffset now)
    {
        lock (guard)
        {
            if (sessions.Contains(session))
                return null;
            sessions.Add(session);
            if (sessions.Count <= 2)
                return null;
            var oldest = sessions[0];
            return now - oldest.LastHeardAt >= silentFor ? oldest : null;
        }
    }

    public void Leave(StationSession session)
    {
        lock (guard)
            sessions.Remove(session);
    }

    /// <summary>The newest connection, the one commands go to; null when the logger is not connected.</summary>
    public StationSession? Session => FindSessionFrom(static _ => true);

    /// <summary>The newest connection from a matching address; null when there is none.</summary>
    public StationSession? FindSessionFrom(Func<IPAddress, bool> address) => FindSession(session => address(session.Peer));

    public LinkView TakeSnapshot(Station? station, DateTimeOffset now)
    {
        if (otherNodeParts is not { Length: > 0 } parts)
            return View(station, now, Connections);
        var merged = new Link(mn, board);
        foreach (var memory in parts.Select(part => part.Memory).Append(ToMemory()).OrderBy(memory => Later(memory.LastPacketAt, memory.LastRefusedAt)))
            merged.AddMemory(memory);
        return merged.View(station, now, Connections + parts.Where(IsConnected).Sum(part => part.Connections));
    }

    private LinkView View(Station? station, DateTimeOffset now, int connections)
    {
        lock (guard)
            return new LinkView(
                mn,
                StateAt(station, now),
                connections,
                heardAt,
                LastCommand,
                LastVersion,
                ClockDifference,
                packets,
                counts.ToDictionary(),
                findings.ToDictionary(),
                refusals.ToDictionary(),
                peers.ToDictionary(),
                ClonedAt,
                [.. recent.Order().TakeLast(MaxRecentPackets)],
                unencryptedAt
            );
    }

    public LinkState StateAt(Station? station, DateTimeOffset now) => board.StateOf(LastPacketAt, station, now);

    /// <summary>Marks the line as changed since it was last stored.</summary>
    public void MarkChanged() => Volatile.Write(ref changed, true);

    /// <summary>What to keep over a restart; null when nothing changed since the last call.</summary>
    public LinkMemory? TakeChanged()
    {
        if (!Volatile.Read(ref changed))
            return null;
        lock (guard)
        {
            changed = false;
            return ToMemory();
        }
    }

    private LinkMemory ToMemory()
    {
        lock (guard)
            return new LinkMemory(
                packets,
                heardAt,
                LastCommand,
                LastVersion,
                ClockDifference?.TotalSeconds,
                ClonedAt,
                LastRefusedAt,
                counts.ToDictionary(),
                findings.ToDictionary(one => Findings.Of(one.Key).Code, one => new LinkMemory.Seen(one.Value.Last, one.Value.Times)),
                refusals.ToDictionary(one => one.Key, one => new LinkMemory.Seen(one.Value.Last, one.Value.Times)),
                peers.ToDictionary(one => one.Key.ToString(), one => one.Value),
                [.. recent]
            )
            {
                LateAt = lateAt,
                UnencryptedAt = unencryptedAt,
            };
    }

    /// <summary>Adds what was counted before, as before a restart.</summary>
    public void AddMemory(LinkMemory memory)
    {
        lock (guard)
        {
            packets += memory.Packets;
            if (Later(memory.LastPacketAt, heardAt) == memory.LastPacketAt)
                (heardAt, LastCommand, LastVersion) = (memory.LastPacketAt, memory.LastCommand, memory.LastVersion);
            if (memory.ClockSeconds is { } seconds)
                ClockDifference = TimeSpan.FromSeconds(seconds);
            (ClonedAt, LastRefusedAt, lateAt) = (Later(ClonedAt, memory.ClonedAt), Later(LastRefusedAt, memory.LastRefusedAt), Later(lateAt, memory.LateAt));
            unencryptedAt = Later(unencryptedAt, memory.UnencryptedAt);
            foreach (var (command, times) in memory.Counts)
                counts[command] = counts.GetValueOrDefault(command) + times;
            foreach (var (code, seen) in memory.Findings)
                if (Findings.Find(code) is { } entry)
                    findings[entry.Finding] = Sum(findings.GetValueOrDefault(entry.Finding), seen);
            foreach (var (reason, seen) in memory.Refusals)
                refusals[reason] = Sum(refusals.GetValueOrDefault(reason), seen);
            foreach (var (peer, at) in memory.Peers)
                if (IPAddress.TryParse(peer, out var address) && at >= peers.GetValueOrDefault(address))
                    peers[address] = at;
            foreach (var id in memory.Recent)
                recent.Enqueue(id);
        }

        static (DateTimeOffset, long) Sum((DateTimeOffset Last, long Times) known, LinkMemory.Seen seen) =>
            (seen.Last > known.Last ? seen.Last : known.Last, known.Times + seen.Times);
    }

    /// <summary>Takes what another program knows of this line now, in the place of what it knew before.</summary>
    public void SetNodePart(string node, LinkMemory memory, int connections)
    {
        lock (guard)
            otherNodeParts = [.. otherNodeParts.Where(part => part.Node != node), new(node, memory, connections)];
    }
}

internal sealed record LinkView(
    string Mn,
    LinkState State,
    int Connections,
    DateTimeOffset? LastPacketAt,
    int LastCommand,
    ProtocolVersion LastVersion,
    TimeSpan? ClockDifference,
    long Packets,
    IReadOnlyDictionary<int, long> Counts,
    IReadOnlyDictionary<Finding, (DateTimeOffset Last, long Times)> Findings,
    IReadOnlyDictionary<string, (DateTimeOffset Last, long Times)> Refusals,
    IReadOnlyDictionary<IPAddress, DateTimeOffset> Peers,
    DateTimeOffset? ClonedAt,
    IReadOnlyList<long> Recent,
    DateTimeOffset? UnencryptedAt
)
{
    /// <summary>The warning shown for a week after an unencrypted packet from a logger that has a key.</summary>
    public string? UnencryptedWarning(DateTimeOffset now) =>
        UnencryptedAt is { } at && now - at < TimeSpan.FromDays(7)
            ? $"已登记密钥，但收到未加密的报文（最近 {BeijingTime.ClockOf(at):M月d日HH:mm}），请核实是否他人冒发"
            : null;
}
