using System.ComponentModel.DataAnnotations;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Whom packets may go to (section <c>Forwarding</c>). They bear the passwords of their loggers, so the operator decides it, not whoever sets up a
/// platform.</summary>
public sealed class ForwardingOptions
{
    /// <summary>Addresses and networks of upper platforms, with commas between: 10.20.0.0/16,10.5.0.7. Empty: nothing is forwarded.</summary>
    public string Networks { get; set; } = "";

    /// <summary>Most open connections to one platform that wants one for each monitor; beyond, the longest unused is closed.</summary>
    [Range(Pump.AtOnce * 2, 60_000)]
    public int MostConnections { get; set; } = 5000;

    internal bool IsValid => Platform.Core.Http.Networks.Split(Networks).All(text => Platform.Core.Http.Networks.Read(text) is not null);
}
