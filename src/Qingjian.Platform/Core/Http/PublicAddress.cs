using System.Net;
using System.Net.Sockets;

namespace Qingjian.Platform.Core.Http;

/// <summary>Distinguishes public internet addresses from private and unroutable ones.</summary>
internal static class PublicAddress
{
    private static readonly IPNetwork GlobalUnicast = IPNetwork.Parse("2000::/3"),
        Nat64 = IPNetwork.Parse("64:ff9b::/96");

    private static readonly IPNetwork[] SpecialNetworks =
    [
        .. new[]
        {
            "0.0.0.0/8", // this network
            "10.0.0.0/8",
            "100.64.0.0/10", // carriers
            "127.0.0.0/8",
            "168.63.129.16/32", // a cloud's own services
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24", // protocols
            "192.0.2.0/24", // documentation
            "192.88.99.0/24", // relays of 6to4
            "192.168.0.0/16",
            "198.18.0.0/15", // benchmarks
            "198.51.100.0/24", // documentation
            "203.0.113.0/24", // documentation
            "224.0.0.0/3", // multicast, reserved, broadcast
            "2001::/23", // protocols, among them Teredo, which carries an IPv4 address
            "2001:db8::/32", // documentation
            "2002::/16", // 6to4, which does too
            "3fff::/20", // documentation
        }.Select(IPNetwork.Parse),
    ];

    /// <summary>An IPv4 address embedded in an IPv6 address is judged as IPv4. In IPv6 only global unicast is public, so future address forms count as not
    /// public.</summary>
    public static bool Is(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6 || Nat64.Contains(address))
            address = new(address.GetAddressBytes().AsSpan(12));
        return (address.AddressFamily == AddressFamily.InterNetwork || GlobalUnicast.Contains(address))
            && !Array.Exists(SpecialNetworks, each => each.Contains(address));
    }
}
