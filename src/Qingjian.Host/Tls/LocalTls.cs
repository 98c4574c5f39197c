using System.Net;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Qingjian.Platform;
using QRCoder;

namespace Qingjian.Host.Tls;

/// <summary>TLS without a proxy, on every port that the network can reach.</summary>
internal static class LocalTls
{
    private const string FieldAppPath = "/field/";

    /// <param name="Field">Address of the field app.</param>
    /// <param name="Guides">Addresses of the guide to trusting the installation; empty unless it serves TLS with its own certificate authority.</param>
    /// <param name="Fingerprint">SHA-256 of that authority; null without one.</param>
    internal sealed record PhoneAddress(string Field, IReadOnlyList<string> Guides, string? Fingerprint);

    /// <summary>Whether the program terminates TLS itself: either this is configured, or it listens on the network in plain HTTP and no proxy is
    /// configured.</summary>
    public static bool IsWanted(IConfiguration configuration) =>
        configuration.GetValue<bool>("Https:Enabled") || (!Proxies.AreConfigured(configuration) && UrlsOf(configuration).Any(IsPlainToNetwork));

    public static IServiceCollection AddLocalTls(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<HttpsOptions>().BindChecked("Https");
        if (!Background.IsEnabled || !IsWanted(configuration))
            return services;
        services.AddSingleton<LocalAuthorities>().AddOptions<KestrelServerOptions>().Configure<LocalAuthorities>(Configure);
        return services;
    }

    public static void UseLocalTls(this WebApplication app)
    {
        var authorities = app.Services.GetService<LocalAuthorities>();
        app.Use(
            (http, next) =>
            {
                // HSTS applies to every port of a host name, so for a year it would block the browser from the guide and anything else that this machine
                // serves.
                if (authorities is not null && http.Features.Get<ITlsHandshakeFeature>() is not null)
                    http.Response.Headers.Remove("Strict-Transport-Security");
                return PlainRequests.Guard(http, next, authorities);
            }
        );
    }

    /// <summary>Adds the port of <c>Https:Enabled</c> behind the addresses of <c>Urls</c>, and reads the keys.</summary>
    public static void PrepareTls(this WebApplication app)
    {
        if (app.Services.GetService<LocalAuthorities>() is not { } authorities)
            return;
        var options = app.Services.GetRequiredService<IOptions<HttpsOptions>>().Value;
        // Load the keys now, so that an unusable key fails the start and not the first browser request.
        foreach (var localAddress in OwnAddresses.ListReachable(IPAddress.Any).DefaultIfEmpty(IPAddress.Loopback))
            _ = authorities.GetAuthority(localAddress).Server;
        if (!options.Enabled)
            return;
        if (app.Urls.Count == 0)
            foreach (var address in UrlsOf(app.Configuration))
                app.Urls.Add(address);
        app.Urls.Add($"https://{new IPEndPoint(IPAddress.Parse(options.Address), options.Port)}");
    }

    /// <summary>Prints the QR code for phones, once the ports are open.</summary>
    public static void PrintPhoneInvitation(this WebApplication app, TextWriter terminal)
    {
        if (app.Services.GetService<LocalAuthorities>()?.ListEntrances(app.Urls) is not [var first, ..] entrances)
            return;
        using var data = QRCodeGenerator.GenerateQrCode(first.Guide + FieldAppPath, QRCodeGenerator.ECCLevel.L);
        using var code = new AsciiQRCode(data);
        List<string> lines =
        [
            "手机连上同一个网络，用系统浏览器扫码，按页面的步骤信任证书：",
            .. code.GetGraphicSmall().Split('\n'),
            $"安装指引  {string.Join("  ", entrances.Select(entrance => entrance.Guide))}",
            $"现场执法  {first.Origin}{FieldAppPath}",
            $"证书指纹  {first.Authority.Fingerprint}",
        ];
        if (app.Configuration.GetValue<bool>("Demo:Enabled"))
            lines.Add("注意：演示账号的密码是公开的，这个网络里的任何人现在都能登录。不要录入真实数据。");
        terminal.WriteLine($"┌ 手机端\n{string.Concat(lines.Select(line => $"│ {line}\n"))}└");
    }

    public static void MapPhoneAddress(this IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/phone-address", GetPhoneAddress).Requires(Permission.ReadClues).WithTags("phone").WithSummary("手机访问本系统的地址");

    private static void Configure(KestrelServerOptions kestrel, LocalAuthorities authorities)
    {
        kestrel.ConfigureHttpsDefaults(tls =>
            tls.ServerCertificateSelector = (connection, _) => authorities.GetAuthority(((IPEndPoint)connection!.LocalEndPoint!).Address).Server
        );
        kestrel.ConfigureEndpointDefaults(port =>
        {
            if (port.IPEndPoint is { } bound && !IPAddress.IsLoopback(bound.Address))
                port.UseHttpsBesidePlain();
        });
    }

    private static string[] UrlsOf(IConfiguration configuration) =>
        (configuration["Urls"] ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    // Kestrel binds every address for a host that is neither an address nor localhost.
    private static bool IsPlainToNetwork(string url) =>
        url.StartsWith("http://", StringComparison.OrdinalIgnoreCase)
        && BindingAddress.Parse(url) is { IsUnixPipe: false, IsNamedPipe: false, Host: var host }
        && !Networks.IsLoopback(host);

    private static Ok<PhoneAddress> GetPhoneAddress(HttpContext http, PublicSite site)
    {
        var (services, request) = (http.RequestServices, http.Request);
        var byProxy = request.IsHttps && http.Features.Get<ITlsHandshakeFeature>() is null;
        if (byProxy || services.GetService<LocalAuthorities>() is not { } authorities)
            return TypedResults.Ok(
                new PhoneAddress(request.IsHttps ? $"https://{request.Host}{FieldAppPath}" : site.AddressOnScreen(FieldAppPath), [], Fingerprint: null)
            );
        var entrances = authorities.ListEntrances(services.GetRequiredService<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>().Addresses);
        var chosen = entrances.Find(entrance => entrance.Authority.Name == request.Host.Host) ?? entrances[0];
        var guides = entrances.Where(entrance => entrance.Authority == chosen.Authority).Select(entrance => entrance.Guide + FieldAppPath);
        return TypedResults.Ok(new PhoneAddress(chosen.Origin + FieldAppPath, [.. guides.Distinct()], chosen.Authority.Fingerprint));
    }
}
