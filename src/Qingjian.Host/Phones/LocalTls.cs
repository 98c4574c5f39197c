using System.Net;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Qingjian.Platform;
using QRCoder;

namespace Qingjian.Host.Phones;

/// <summary>TLS without a proxy, for phones on the local network: they give camera, place and offline work to no other page.</summary>
internal static class LocalTls
{
    private const string FieldApp = "/field/";

    /// <param name="Field">Address of the field app.</param>
    /// <param name="Guides">Addresses of the guide to trusting the house; empty unless it serves TLS by its own authority.</param>
    /// <param name="Fingerprint">SHA-256 of that authority; null without one.</param>
    internal sealed record PhoneAddress(string Field, IReadOnlyList<string> Guides, string? Fingerprint);

    public static IServiceCollection AddLocalTls(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<HttpsOptions>().Bind(configuration.GetSection("Https")).ValidateDataAnnotations();
        if (!Background.Wanted || !configuration.GetValue<bool>("Https:Enabled"))
            return services;
        services.AddSingleton<LocalAuthority>().AddSingleton<PhoneGuide>().AddHostedService(all => all.GetRequiredService<PhoneGuide>());
        services
            .AddOptions<KestrelServerOptions>()
            .Configure<LocalAuthority>(
                (kestrel, authority) => kestrel.ConfigureHttpsDefaults(tls => tls.ServerCertificateSelector = (_, _) => authority.Server)
            );
        return services;
    }

    public static void UseLocalTls(this WebApplication app)
    {
        if (!app.Configuration.GetValue<bool>("Https:Enabled"))
            return;
        app.Use(
            (http, next) =>
            {
                if (http.Features.Get<ITlsHandshakeFeature>() is null)
                    return next(http);
                // HSTS holds for every port of a name: it would close the guide, and whatever else this machine serves, to the phone for a year.
                http.Response.Headers.Remove("Strict-Transport-Security");
                return http.Request.Path == PhoneGuide.Probe ? PhoneGuide.AnswerProbe(http) : next(http);
            }
        );
    }

    /// <summary>Adds the port for phones behind the addresses of <c>Urls</c>, which stay as they are.</summary>
    public static void ListenForPhones(this WebApplication app)
    {
        if (app.Services.GetService<LocalAuthority>() is not { } authority)
            return;
        _ = authority.Server; // a key that cannot be used stops the start, not the first phone
        if (app.Urls.Count == 0)
            foreach (var address in (app.Configuration["Urls"] ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries))
                app.Urls.Add(address);
        var options = app.Services.GetRequiredService<IOptions<HttpsOptions>>().Value;
        app.Urls.Add($"https://{new IPEndPoint(IPAddress.Parse(options.Address), options.Port)}");
    }

    /// <summary>Shows the code to scan, once the ports are open.</summary>
    public static void InvitePhones(this WebApplication app, TextWriter terminal)
    {
        if (app.Services.GetService<PhoneGuide>() is not { } guide)
            return;
        List<string> lines = ["这台电脑没有连接网络，手机连不上。请接入网络后重新启动。"];
        if (guide.Addresses is [var first, ..] addresses)
        {
            using var data = QRCodeGenerator.GenerateQrCode(first, QRCodeGenerator.ECCLevel.L);
            using var code = new AsciiQRCode(data);
            lines =
            [
                "手机连上同一个网络，用系统浏览器扫码，按页面的步骤信任证书：",
                .. code.GetGraphicSmall().Split('\n'),
                $"安装指引  {string.Join("  ", addresses)}",
            ];
        }
        lines.Add($"现场执法  {guide.Origin}{FieldApp}");
        lines.Add($"证书指纹  {app.Services.GetRequiredService<LocalAuthority>().Fingerprint}");
        if (app.Configuration.GetValue<bool>("Demo:Enabled"))
            lines.Add("注意：演示账号的口令是公开的，这个网络里的任何人现在都能登录。不要录入真实数据。");
        terminal.WriteLine($"┌ 手机端\n{string.Concat(lines.Select(line => $"│ {line}\n"))}└");
    }

    public static void MapPhoneAddress(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/phone-address", Read).Requires(Duty.ReadClues).WithTags("phone").WithSummary("手机访问本系统的地址");

    private static Ok<PhoneAddress> Read(HttpContext http, PublicSite site) =>
        TypedResults.Ok(
            http.RequestServices.GetService<PhoneGuide>() is { } guide
                ? new PhoneAddress(guide.Origin + FieldApp, guide.Addresses, http.RequestServices.GetRequiredService<LocalAuthority>().Fingerprint)
                : new PhoneAddress(http.Request.IsHttps ? $"https://{http.Request.Host}{FieldApp}" : site.Address(FieldApp)!, [], null)
        );
}
