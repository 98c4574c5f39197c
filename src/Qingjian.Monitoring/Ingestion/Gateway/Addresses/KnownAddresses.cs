using System.Collections.Frozen;
using System.Net;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Addresses;

/// <summary>From which addresses a monitor may speak without a note: those an engineer confirmed, and private lines. A packet
/// from elsewhere is stored and answered like any other and marked 来源未核实, for MN and PW travel in clear and prove nothing.</summary>
internal sealed class KnownAddresses(IOptions<GatewayOptions> options)
{
    private readonly IReadOnlyList<IPNetwork> trusted = [.. options.Value.TrustedNetworks.Select(ConnectionLimits.NetworkOf)];
    private volatile FrozenDictionary<string, FrozenSet<IPAddress>> confirmed = FrozenDictionary<string, FrozenSet<IPAddress>>.Empty;
    private long generation;

    /// <summary>Grows with every change: look again.</summary>
    public long Generation => Interlocked.Read(ref generation);

    public bool Trusts(string mn, IPAddress peer)
    {
        foreach (var network in trusted)
            if (network.Contains(peer))
                return true;
        return confirmed.TryGetValue(mn, out var own) && own.Contains(peer);
    }

    /// <summary>Whether the house may speak to this address of its own accord. Where engineers have confirmed addresses, only to those; else to
    /// whoever had to know the password, for a command carries it.</summary>
    public bool MaySpeakTo(Station station, IPAddress peer) => Trusts(station.Mn, peer) || !station.AcceptWrongPassword && !confirmed.ContainsKey(station.Mn);

    /// <summary>Reads what has been confirmed.</summary>
    public async Task Load(MainDatabase database, CancellationToken ct)
    {
        var rows = await database.Rows("SELECT mn, address FROM monitoring_confirmed_address", row => (Mn: row.GetString(0), Address: row.GetString(1)), ct);
        confirmed = rows.GroupBy(row => row.Mn, StringComparer.OrdinalIgnoreCase)
            .ToFrozenDictionary(group => group.Key, group => group.Select(row => IPAddress.Parse(row.Address)).ToFrozenSet(), StringComparer.OrdinalIgnoreCase);
        Interlocked.Increment(ref generation);
    }
}

/// <summary>The addresses engineers have confirmed: read before the port opens, and when they change.</summary>
internal sealed class LoadAddresses(MainDatabase database, KnownAddresses addresses, Node node, ClusterNotifications news, ILogger<LoadAddresses> log)
    : KeptInStep("line.addresses", node, news, log),
        IStartsEarly
{
    public Task StartingAsync(CancellationToken ct) => Renew(ct);

    protected override Task Read(CancellationToken ct) => addresses.Load(database, ct);
}
