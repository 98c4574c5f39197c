using System.Net;
using System.Net.Sockets;

namespace Qingjian.Platform.Core.Http;

/// <summary>Connects to an address that a user entered. It reaches only the internet and the networks that the operator listed. A name is resolved once and the
/// checked address is the one that is called, since the name may resolve to another address a moment later.</summary>
/// <param name="networks">Inner addresses and networks that may be called, as <see cref="Networks"/> reads them.</param>
public sealed class OutboundConnection(string networks)
{
    /// <summary>The private networks, so neither the machine itself nor a link-local address.</summary>
    public const string PrivateNetworks = "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7";

    internal Func<string, CancellationToken, Task<IPAddress[]>> Resolve { get; init; } = Dns.GetHostAddressesAsync;
    internal Func<IPEndPoint, CancellationToken, Task<Stream>> Dial { get; init; } = Open;

    /// <summary>Whether a host is refused without resolving it: it is a literal address that may not be called, or no address at all may be called.</summary>
    /// <param name="host">Name or address.</param>
    /// <param name="listedOnly">Public addresses are refused too.</param>
    public bool Refuses(string host, bool listedOnly) =>
        ParseLiteral(host) is { } address ? !Allows(UnmapIPv4(address), listedOnly) : listedOnly && Networks.Split(networks).Count == 0;

    /// <summary>A connection to the first address of the host that may be called and answers.</summary>
    /// <param name="host">Name or address.</param>
    /// <param name="port">1 to 65535.</param>
    /// <param name="listedOnly">Public addresses are refused too.</param>
    /// <param name="ct">Cancels.</param>
    /// <exception cref="RefusedAddressException">None of the host's addresses is allowed, and none was called.</exception>
    /// <exception cref="SocketException">The name is unknown, or nobody answers.</exception>
    public async Task<Stream> Connect(string host, int port, bool listedOnly, CancellationToken ct)
    {
        var found = ParseLiteral(host) is { } literal ? [literal] : await Resolve(host, ct);
        var allowed = found.Select(UnmapIPv4).Where(address => Allows(address, listedOnly)).ToList();
        if (allowed.Count == 0)
            throw new RefusedAddressException();
        foreach (var address in allowed[..^1])
            try
            {
                return await Dial(new(address, port), ct);
            }
            catch (SocketException)
            { /* the next may answer */
            }
        return await Dial(new(allowed[^1], port), ct);
    }

    /// <summary>Makes a handler connect only through this class, with redirects and proxies off because they would lead elsewhere. A refusal comes as the inner
    /// exception of an <see cref="HttpRequestException"/>.</summary>
    /// <param name="handler">Not yet in use.</param>
    /// <param name="httpsOnly">Plain HTTP goes to listed networks alone.</param>
    public SocketsHttpHandler Guard(SocketsHttpHandler handler, bool httpsOnly)
    {
        ArgumentNullException.ThrowIfNull(handler);
        (handler.AllowAutoRedirect, handler.UseProxy) = (false, false);
        handler.ConnectCallback = async (call, ct) =>
            await Connect(call.DnsEndPoint.Host, call.DnsEndPoint.Port, httpsOnly && call.InitialRequestMessage.RequestUri!.Scheme != Uri.UriSchemeHttps, ct);
        return handler;
    }

    private bool Allows(IPAddress address, bool listedOnly) => Networks.Allow(networks, address) || (!listedOnly && PublicAddress.Is(address));

    private static IPAddress? ParseLiteral(string host) => IPAddress.TryParse(host, out var address) ? address : null;

    private static IPAddress UnmapIPv4(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static async Task<Stream> Open(IPEndPoint endpoint, CancellationToken ct)
    {
        var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(endpoint, ct);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

/// <summary>An <see cref="OutboundConnection"/> may not call an address. The message is for users and does not reveal what the name resolves to.</summary>
public sealed class RefusedAddressException() : IOException("该地址不在允许连接的范围内。内网的地址和不加密的连接，请运维人员先将其列入允许的网段");
