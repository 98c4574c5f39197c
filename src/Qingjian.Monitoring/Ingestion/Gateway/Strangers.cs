using System.Net;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Packets of one sender without a registered MN that were not kept.</summary>
/// <param name="Mn">Empty when no MN could be read, or when its address had shown too many new ones that day.</param>
internal sealed record DroppedPackets(string Mn, string Peer, long Packets, DateTimeOffset LastAt);

/// <summary>How much is kept of senders that are not registered: so many packets of each MN an hour, and at least its first, so that
/// it shows; so many new MNs of an address a day. What is not kept is counted.</summary>
internal sealed class Strangers
{
    // Above this the memory of a day would be an attacker's to fill.
    private const int MaxKnown = 100_000;

    // Packets without a legible MN count by their address.
    private readonly record struct Sender(string Mn, IPAddress? Peer);

    private readonly Lock guard = new();
    private readonly HashSet<Sender> today = [];
    private readonly Dictionary<IPAddress, int> newToday = [];
    private readonly Dictionary<Sender, int> thisHour = [];
    private readonly Dictionary<(string Mn, string Peer), DroppedPackets> dropped = [];
    private long day,
        hour;
    private int keptThisHour;

    /// <summary>Whether this packet is worth keeping; counted as kept or as dropped.</summary>
    /// <param name="mn">As far as it could be read, else empty.</param>
    public bool Keeps(string mn, IPAddress peer, GatewayOptions options, DateTimeOffset now)
    {
        lock (guard)
        {
            Turn(now);
            var sender = new Sender(mn, mn.Length == 0 ? peer : null);
            var isNew = !today.Contains(sender);
            if (isNew && (today.Count >= MaxKnown || newToday.GetValueOrDefault(peer) >= options.StrangersPerDay))
                return Drop("", peer, 1, now);
            var kept = thisHour.GetValueOrDefault(sender);
            if (!isNew && (kept >= options.StrangerPacketsPerHour || keptThisHour >= options.StrangerPacketsInAll))
                return Drop(mn, peer, 1, now);
            if (isNew)
            {
                today.Add(sender);
                newToday[peer] = newToday.GetValueOrDefault(peer) + 1;
            }
            thisHour[sender] = kept + 1;
            keptThisHour++;
            return true;
        }
    }

    /// <summary>Counts a packet that was to be kept and found no room.</summary>
    public void Lost(string mn, IPAddress peer, DateTimeOffset now)
    {
        lock (guard)
            Drop(mn, peer, 1, now);
    }

    /// <summary>What was dropped and not yet taken.</summary>
    public IReadOnlyList<DroppedPackets> Dropped
    {
        get
        {
            lock (guard)
                return [.. dropped.Values];
        }
    }

    /// <summary>Hands over what was dropped since the last call, to be written down.</summary>
    public IReadOnlyList<DroppedPackets> Take()
    {
        lock (guard)
        {
            DroppedPackets[] taken = [.. dropped.Values];
            dropped.Clear();
            return taken;
        }
    }

    /// <summary>Takes back what could not be written.</summary>
    public void Return(IReadOnlyList<DroppedPackets> taken)
    {
        lock (guard)
            foreach (var one in taken)
                Drop(one.Mn, IPAddress.Parse(one.Peer), one.Packets, one.LastAt);
    }

    private void Turn(DateTimeOffset now)
    {
        var seconds = now.ToUnixTimeSeconds();
        if (seconds / 3600 != hour)
        {
            (hour, keptThisHour) = (seconds / 3600, 0);
            thisHour.Clear();
        }
        if (seconds / 86_400 == day)
            return;
        day = seconds / 86_400;
        today.Clear();
        newToday.Clear();
    }

    private bool Drop(string mn, IPAddress peer, long packets, DateTimeOffset at)
    {
        // Addresses too are an attacker's to choose; the count goes on under none.
        var key = (mn, dropped.Count < MaxKnown ? peer.ToString() : IPAddress.Any.ToString());
        var before = dropped.GetValueOrDefault(key);
        dropped[key] = new DroppedPackets(mn, key.Item2, (before?.Packets ?? 0) + packets, before?.LastAt > at ? before.LastAt : at);
        return false;
    }
}
