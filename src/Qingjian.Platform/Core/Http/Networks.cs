using System.Net;
using System.Net.Sockets;
using IPNetwork = System.Net.IPNetwork;

namespace Qingjian.Platform.Core.Http;

/// <summary>Addresses and networks as the administrator writes them. Host names are not accepted, because somebody else decides their address, and neither is
/// the network of all addresses.</summary>
public static class Networks
{
    // The machine itself, link-local addresses, and the metadata addresses at which clouds give out the secrets of their machines.
    private static readonly IPNetwork[] InnerNetworks =
    [
        .. new[] { "0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "100.100.100.200/32", "::/127", "fe80::/10", "fd00:ec2::254/128" }.Select(IPNetwork.Parse),
    ];

    /// <summary>Whether a setting of networks lets the program call an address. Internal addresses must be named themselves: a wide network around them is not
    /// enough.</summary>
    public static bool Allow(string setting, IPAddress address)
    {
        var inner = InnerNetworks.Where(network => network.Contains(address)).ToList();
        return Split(setting)
            .Select(text => ParseNetwork(text)!.Value)
            .Any(listed =>
                listed.Contains(address) && inner.TrueForAll(network => network.Contains(listed.BaseAddress) && listed.PrefixLength >= network.PrefixLength)
            );
    }

    /// <summary>Whether an address is one of the inner ones, which a setting on a page must not open.</summary>
    public static bool IsInner(IPAddress address) => address.IsIPv4MappedToIPv6 || Array.Exists(InnerNetworks, network => network.Contains(address));

    /// <summary>Whether a host is written as <c>localhost</c> or as a loopback address. No name is looked up.</summary>
    public static bool IsLoopback(string host) =>
        "localhost".Equals(host, StringComparison.OrdinalIgnoreCase) || (IPAddress.TryParse(host, out var address) && IsLoopback(address));

    /// <summary>Whether an address is a loopback address, including an IPv4 address mapped to IPv6.</summary>
    public static bool IsLoopback(IPAddress address) => IPAddress.IsLoopback(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address);

    /// <summary>10.0.0.5 or 10.0.0.0/24; null for anything else, also for a network of all addresses.</summary>
    public static IPNetwork? ParseNetwork(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Contains('/', StringComparison.Ordinal))
            return IPNetwork.TryParse(text, out var network) && network.PrefixLength > 0 ? network : null;
        // "10.5" would be read as 10.0.0.5.
        return IPAddress.TryParse(text, out var address) && (address.AddressFamily == AddressFamily.InterNetworkV6 || address.ToString() == text)
            ? new IPNetwork(address, address.GetAddressBytes().Length * 8)
            : null;
    }

    /// <summary>Whether each part of a setting is an address or a network.</summary>
    public static bool AreReadable(string setting) => Split(setting).All(text => ParseNetwork(text) is not null);

    /// <summary>Splits a comma-separated setting into its entries.</summary>
    public static IReadOnlyList<string> Split(string setting) =>
        (setting ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
