using System.ComponentModel.DataAnnotations;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>The destinations that packets may be forwarded to (section <c>Forwarding</c>). Packets contain the passwords of their loggers, so the operator
/// decides this, not whoever sets up a platform.</summary>
public sealed class ForwardingOptions
{
    /// <summary>Addresses and networks of upper platforms, with commas between: 10.20.0.0/16,10.5.0.7. Empty: nothing is forwarded.</summary>
    public string Networks { get; set; } = "";

    /// <summary>The most open connections to a platform that needs one per monitor; beyond that, the least recently used is closed.</summary>
    [Range(Pump.MaxParallel * 2, 60_000)]
    public int MostConnections { get; set; } = 5000;

    internal bool IsValid => Platform.Core.Http.Networks.Split(Networks).All(text => Platform.Core.Http.Networks.ParseNetwork(text) is not null);
}
