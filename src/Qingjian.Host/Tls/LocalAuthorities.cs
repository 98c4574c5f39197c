using System.Collections.Concurrent;
using System.Net;

namespace Qingjian.Host.Tls;

/// <summary>The authority for <c>Https:Name</c>, or without a name one for each address of the machine.</summary>
internal sealed class LocalAuthorities(IOptions<HttpsOptions> options, MainDatabase database, TimeProvider clock)
{
    private readonly ConcurrentDictionary<string, LocalAuthority> byHost = new();

    /// <param name="own">The address of this machine that somebody connects to.</param>
    public LocalAuthority At(IPAddress own) =>
        byHost.GetOrAdd(options.Value.Host ?? (own.IsIPv4MappedToIPv6 ? own.MapToIPv4() : new IPAddress(own.GetAddressBytes())).ToString(), host =>
            new(host, database, clock)
        );

    /// <summary>The ways to the port that was opened last for the network, the likeliest first.</summary>
    /// <param name="listening">The addresses that the server has bound.</param>
    public List<Entrance> Entrances(IEnumerable<string> listening)
    {
        var port = new Uri(listening.Last(address => address.StartsWith("https", StringComparison.Ordinal)));
        return
        [
            .. OwnAddresses
                .Behind(IPAddress.TryParse(port.DnsSafeHost, out var bound) ? bound : IPAddress.Loopback)
                .DefaultIfEmpty(IPAddress.Loopback)
                .Select(own => new Entrance(At(own), own, port.Port)),
        ];
    }

    /// <summary>One way to the pages, by one address of the machine.</summary>
    internal sealed record Entrance(LocalAuthority Authority, IPAddress Own, int Port)
    {
        /// <summary>Where the pages are, such as <c>https://10.0.0.5:8080</c>.</summary>
        public string Origin => new UriBuilder("https", Authority.Name, Port).Uri.GetLeftPart(UriPartial.Authority);

        /// <summary>Where the guide to trusting the authority is. It goes by an address, because a phone may not find the name yet.</summary>
        public string Guide => $"http://{new IPEndPoint(IPAddress.TryParse(Authority.Name, out var named) ? named : Own, Port)}";
    }
}
