using System.Collections.Concurrent;
using System.Net;

namespace Qingjian.Host.Tls;

/// <summary>The certificate authority for <c>Https:Name</c>, or, if no name is set, one authority for each address of the machine.</summary>
internal sealed class LocalAuthorities(IOptions<HttpsOptions> options, MainDatabase database, TimeProvider clock)
{
    private readonly ConcurrentDictionary<string, LocalAuthority> byHost = new();

    /// <param name="localAddress">The address of this machine that somebody connects to.</param>
    public LocalAuthority GetAuthority(IPAddress localAddress) =>
        byHost.GetOrAdd(
            options.Value.Host ?? (localAddress.IsIPv4MappedToIPv6 ? localAddress.MapToIPv4() : new IPAddress(localAddress.GetAddressBytes())).ToString(),
            host => new(host, database, clock)
        );

    /// <summary>The addresses at which the last opened HTTPS port can be reached, the likeliest first.</summary>
    /// <param name="listening">The addresses that the server has bound.</param>
    public List<Entrance> ListEntrances(IEnumerable<string> listening)
    {
        var listenUrl = new Uri(listening.Last(address => address.StartsWith("https", StringComparison.Ordinal)));
        return
        [
            .. OwnAddresses
                .ListReachable(IPAddress.TryParse(listenUrl.DnsSafeHost, out var bound) ? bound : IPAddress.Loopback)
                .DefaultIfEmpty(IPAddress.Loopback)
                .Select(localAddress => new Entrance(GetAuthority(localAddress), localAddress, listenUrl.Port)),
        ];
    }

    /// <summary>One way to the pages, by one address of the machine.</summary>
    internal sealed record Entrance(LocalAuthority Authority, IPAddress Own, int Port)
    {
        /// <summary>Where the pages are, such as <c>https://10.0.0.5:8080</c>.</summary>
        public string Origin => new UriBuilder("https", Authority.Name, Port).Uri.GetLeftPart(UriPartial.Authority);

        /// <summary>The URL of the guide to trusting the authority. It uses an IP address, because a phone may not resolve the name yet.</summary>
        public string Guide => $"http://{new IPEndPoint(IPAddress.TryParse(Authority.Name, out var named) ? named : Own, Port)}";
    }
}
