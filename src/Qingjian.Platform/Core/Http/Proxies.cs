using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Extensions.Configuration;
using IPNetwork = System.Net.IPNetwork;

namespace Qingjian.Platform.Core.Http;

/// <summary>Supports a reverse proxy that terminates TLS and passes on the client's scheme and address in headers. Only the headers of a trusted proxy are
/// accepted.</summary>
public static class Proxies
{
    private const string Setting = "Proxy:TrustedNetworks";

    // Marks a request whose trusted proxy does not report the scheme that the client used.
    private static readonly object SchemeUnknown = new();

    /// <summary>Whether the settings name a proxy.</summary>
    public static bool AreConfigured(IConfiguration configuration) => ReadTrustedNetworks(configuration.GetSection(Setting)).Count > 0;

    /// <summary>Whether a request came from another machine without TLS, directly or through a proxy that says so.</summary>
    public static bool CameUnencrypted(HttpContext http) =>
        !http.Request.IsHttps && http.Connection.RemoteIpAddress is { } from && !Networks.IsLoopback(from) && !http.Items.ContainsKey(SchemeUnknown);

    /// <summary>Reads <c>X-Forwarded-For</c> and <c>X-Forwarded-Proto</c> sent by the machine itself and by the configured proxies. Must run before any
    /// middleware that uses the scheme or address.</summary>
    internal static void UseForwarded(this IApplicationBuilder app)
    {
        // Only one hop is followed. More hops would trust a client within the trusted network, whose own header the proxy forwards.
        var options = new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto, ForwardLimit = 1 };
        foreach (var network in ReadTrustedNetworks(app.ApplicationServices.GetRequiredService<IConfiguration>().GetSection(Setting)))
            options.KnownIPNetworks.Add(network);
        app.Use(
            (http, next) =>
            {
                if (http.Connection.RemoteIpAddress is { } peer && !http.Request.Headers.ContainsKey(options.ForwardedProtoHeaderName))
                    if (Networks.IsLoopback(peer) || options.KnownIPNetworks.Any(network => network.Contains(peer)))
                        http.Items[SchemeUnknown] = true;
                return next(http);
            }
        );
        app.UseForwardedHeaders(options);
    }

    /// <summary>The networks of the setting: a list, or one text with commas.</summary>
    /// <exception cref="OptionsValidationException">An entry is neither an address nor a network, or would trust everybody.</exception>
    internal static List<IPNetwork> ReadTrustedNetworks(IConfigurationSection setting)
    {
        var listed = (setting.Value ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        var texts = setting.GetChildren().Select(each => each.Value ?? "").Concat(listed).Select(text => text.Trim()).ToList();
        var wrong = texts.Where(text => Networks.ParseNetwork(text) is null).ToList();
        if (wrong.Count == 0)
            return texts.ConvertAll(text => Networks.ParseNetwork(text)!.Value);
        throw new OptionsValidationException(
            Setting,
            typeof(IPNetwork),
            wrong.Select(text =>
                $"{Setting} 中的“{text}”无效。请填写代理服务器的地址（例如 10.0.0.5）或它所在的网段（例如 10.0.0.0/24），不能填写域名，也不能包括所有地址"
            )
        );
    }
}
