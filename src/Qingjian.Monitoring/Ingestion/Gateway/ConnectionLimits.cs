using System.Collections.Concurrent;
using System.Net;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Limits connections: in total, per address, and by rate after bad frames.</summary>
internal sealed class ConnectionLimits
{
    private readonly GatewayOptions options;
    private readonly List<IPNetwork> carriers = [];
    private readonly ConcurrentDictionary<IPAddress, int> openByAddress = new();
    private readonly ConcurrentDictionary<IPAddress, (DateTimeOffset Until, DateTimeOffset NextAt)> penalties = new();
    private readonly ConcurrentDictionary<IPAddress, byte> registeredPeers = new();
    private int total;

    public ConnectionLimits(GatewayOptions options)
    {
        this.options = options;
        foreach (var network in options.CarrierNetworks)
            carriers.Add(NetworkOf(network));
    }

    /// <summary>A network as settings write it: with a length, or one address.</summary>
    public static IPNetwork NetworkOf(string text) =>
        text.Contains('/', StringComparison.Ordinal)
            ? IPNetwork.Parse(text)
            : new IPNetwork(IPAddress.Parse(text), IPAddress.Parse(text).GetAddressBytes().Length * 8);

    public int Total => Volatile.Read(ref total);

    /// <summary>Null when the connection may stay (then <see cref="Leave"/> once), else the reason to close it.</summary>
    public string? Enter(IPAddress peer, DateTimeOffset now)
    {
        if (penalties.TryGetValue(peer, out var penalty))
        {
            // The penalty is also dropped if the clock was set back, which would otherwise block the address until the clock caught up.
            if (now >= penalty.Until || now < penalty.Until - options.SlowAcceptFor * 2)
                penalties.TryRemove(peer, out _);
            else if (now < penalty.NextAt)
                return "slow-accept";
            else
                penalties[peer] = penalty with { NextAt = now.AddSeconds(1) };
        }
        var all = Interlocked.Increment(ref total);
        var fromPeer = openByAddress.AddOrUpdate(peer, 1, static (_, n) => n + 1);
        // A tenth of the connections is reserved for addresses from which a registered monitor has sent packets.
        var max = registeredPeers.ContainsKey(peer) ? options.MostConnections : options.MostConnections - options.MostConnections / 10;
        var refusal =
            all > max ? "connections-all"
            : fromPeer > options.MostPerAddress && !IsCarrier(peer) ? "connections-address"
            : null;
        if (refusal is not null)
            Leave(peer);
        return refusal;
    }

    public void Leave(IPAddress peer)
    {
        Interlocked.Decrement(ref total);
        if (openByAddress.AddOrUpdate(peer, 0, static (_, n) => n - 1) <= 0)
            openByAddress.TryRemove(new KeyValuePair<IPAddress, int>(peer, 0));
    }

    public void MarkRegistered(IPAddress peer)
    {
        if (registeredPeers.Count < 100_000)
            registeredPeers.TryAdd(peer, 0);
    }

    public void SlowDown(IPAddress peer, DateTimeOffset now) => penalties[peer] = (now + options.SlowAcceptFor, now.AddSeconds(1));

    private bool IsCarrier(IPAddress peer)
    {
        foreach (var network in carriers)
            if (network.Contains(peer))
                return true;
        return false;
    }
}
