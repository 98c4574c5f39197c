using System.Net;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Packets of one sender without a registered MN that were not kept.</summary>
/// <param name="Mn">Empty when no MN could be read, or when its address had shown too many new ones that day.</param>
internal sealed record DroppedPackets(string Mn, string Peer, long Packets, DateTimeOffset LastAt);

/// <summary>Limits what is stored from unregistered senders: a number of packets per MN an hour (always the first, so that the MN is visible), and a number of
/// new MNs per address a day. Dropped packets are counted.</summary>
internal sealed class Strangers
{
    // Without this limit an attacker could fill the memory with one day's senders.
    private const int MaxSenders = 100_000;

    // Packets without a legible MN count by their address.
    private readonly record struct Sender(string Mn, IPAddress? Peer);

    private readonly Lock guard = new();
    private readonly HashSet<Sender> sendersToday = [];
    private readonly Dictionary<IPAddress, int> newToday = [];
    private readonly Dictionary<Sender, int> packetsThisHour = [];
    private readonly Dictionary<(string Mn, string Peer), DroppedPackets> dropped = [];
    private long day,
        hour;
    private int keptThisHour;

    /// <summary>Whether this packet is worth keeping; counted as kept or as dropped.</summary>
    /// <param name="mn">As far as it could be read, else empty.</param>
    public bool TryKeep(string mn, IPAddress peer, GatewayOptions options, DateTimeOffset now)
    {
        lock (guard)
        {
            ResetCounters(now);
            var sender = new Sender(mn, mn.Length == 0 ? peer : null);
            var isNew = !sendersToday.Contains(sender);
            if (isNew && (sendersToday.Count >= MaxSenders || newToday.GetValueOrDefault(peer) >= options.StrangersPerDay))
                return Drop("", peer, 1, now);
            var kept = packetsThisHour.GetValueOrDefault(sender);
            if (!isNew && (kept >= options.StrangerPacketsPerHour || keptThisHour >= options.StrangerPacketsInAll))
                return Drop(mn, peer, 1, now);
            if (isNew)
            {
                sendersToday.Add(sender);
                newToday[peer] = newToday.GetValueOrDefault(peer) + 1;
            }
            packetsThisHour[sender] = kept + 1;
            keptThisHour++;
            return true;
        }
    }

    /// <summary>Counts a packet that was to be kept and found no room.</summary>
    public void CountLost(string mn, IPAddress peer, DateTimeOffset now)
    {
        lock (guard)
            Drop(mn, peer, 1, now);
    }

    /// <summary>The counts of dropped packets that have not been taken yet.</summary>
    public IReadOnlyList<DroppedPackets> Dropped
    {
        get
        {
            lock (guard)
                return [.. dropped.Values];
        }
    }

    /// <summary>Returns and clears the counts of packets dropped since the last call, so that they can be stored.</summary>
    public IReadOnlyList<DroppedPackets> TakeDropped()
    {
        lock (guard)
        {
            DroppedPackets[] taken = [.. dropped.Values];
            dropped.Clear();
            return taken;
        }
    }

    /// <summary>Puts back counts that could not be stored.</summary>
    public void RestoreDropped(IReadOnlyList<DroppedPackets> taken)
    {
        lock (guard)
            foreach (var one in taken)
                Drop(one.Mn, IPAddress.Parse(one.Peer), one.Packets, one.LastAt);
    }

    private void ResetCounters(DateTimeOffset now)
    {
        var seconds = now.ToUnixTimeSeconds();
        if (seconds / 3600 != hour)
        {
            (hour, keptThisHour) = (seconds / 3600, 0);
            packetsThisHour.Clear();
        }
        if (seconds / 86_400 == day)
            return;
        day = seconds / 86_400;
        sendersToday.Clear();
        newToday.Clear();
    }

    private bool Drop(string mn, IPAddress peer, long packets, DateTimeOffset at)
    {
        // An attacker can also choose addresses, so beyond the limit packets are counted under 0.0.0.0.
        var key = (mn, dropped.Count < MaxSenders ? peer.ToString() : IPAddress.Any.ToString());
        var before = dropped.GetValueOrDefault(key);
        dropped[key] = new DroppedPackets(mn, key.Item2, (before?.Packets ?? 0) + packets, before?.LastAt > at ? before.LastAt : at);
        return false;
    }
}
