using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Qingjian.Host.Tls;

/// <summary>The addresses under which other machines reach a port of this one.</summary>
internal static class OwnAddresses
{
    /// <summary>Lists the likeliest address first: bridges of containers and virtual machines have no gateway. Empty while the machine is not on a
    /// network.</summary>
    /// <param name="bound">What the port listens on, which may be every address.</param>
    public static IEnumerable<IPAddress> ListReachable(IPAddress bound) =>
        !bound.Equals(IPAddress.Any) && !bound.Equals(IPAddress.IPv6Any)
            ? [bound]
            : NetworkInterface
                .GetAllNetworkInterfaces()
                .Where(card => card.OperationalStatus != OperationalStatus.Down)
                .Select(card => card.GetIPProperties())
                .OrderBy(card => card.GatewayAddresses.Count == 0)
                .SelectMany(card => card.UnicastAddresses.Select(each => each.Address))
                .Where(address => address.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(address));
}
