using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Qingjian.Host.Phones;

/// <summary>The page that leads a phone through trusting the house, and the certificate. It has to be plain HTTP, so it is a server of its own that knows
/// nothing of the house: no route of the pages or the interface can be reached on its port.</summary>
internal sealed class PhoneGuide(IOptions<HttpsOptions> options, LocalAuthority authority, IServer house) : IHostedService, IAsyncDisposable
{
    /// <summary>Answers 204 to any origin, here and over TLS: by it the page learns whether the name is found and the certificate trusted.</summary>
    public const string Probe = "/reachable";

    private WebApplication? server;

    /// <summary>Where the pages are over TLS, e.g. <c>https://qingjian.local:8443</c>.</summary>
    public string Origin
    {
        get
        {
            var port = new Uri(
                house.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Last(address => address.StartsWith("https", StringComparison.Ordinal))
            ).Port;
            return new UriBuilder("https", options.Value.Host, port).Uri.GetLeftPart(UriPartial.Authority);
        }
    }

    /// <summary>Addresses of the guide by IP, the likeliest first; none while the machine is in no network.</summary>
    public IReadOnlyList<string> Addresses =>
        [.. OwnAddresses.Behind(IPAddress.Parse(options.Value.Address)).Select(address => $"http://{new IPEndPoint(address, Port)}/")];

    private int Port => new Uri(server!.Urls.First()).Port;

    public static Task AnswerProbe(HttpContext http)
    {
        http.Response.Headers.AccessControlAllowOrigin = "*";
        http.Response.Headers.CacheControl = "no-store";
        http.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        // Signals are the house's to hear; it stops the guide.
        builder.Services.AddSingleton<IHostLifetime, Unheard>();
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                HttpLimits.Apply(kestrel);
                kestrel.Listen(IPAddress.Parse(options.Value.Address), options.Value.GuidePort);
            });
        server = builder.Build();
        server.Run(Answer);
        return server.StartAsync(cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => server?.StopAsync(cancellationToken) ?? Task.CompletedTask;

    public ValueTask DisposeAsync() => server?.DisposeAsync() ?? ValueTask.CompletedTask;

    private Task Answer(HttpContext http)
    {
        var (answer, page) = (http.Response, Page());
        answer.Headers["Referrer-Policy"] = "no-referrer";
        (answer.Headers.ContentSecurityPolicy, answer.Headers.XContentTypeOptions, answer.Headers.CacheControl) = (PolicyOf(page), "nosniff", "no-store");
        switch (HttpMethods.IsGet(http.Request.Method) ? http.Request.Path.Value : null)
        {
            case "/":
                answer.ContentType = "text/html; charset=utf-8";
                return answer.WriteAsync(page);
            case "/qingjian-ca.crt":
                answer.ContentType = "application/x-x509-ca-cert";
                return answer.WriteAsync(authority.Authority.ExportCertificatePem() + "\n");
            case Probe:
                return AnswerProbe(http);
            default:
                answer.StatusCode = StatusCodes.Status404NotFound;
                return Task.CompletedTask;
        }
    }

    // The page is one file, so its own script and style are allowed by their digests.
    private static string PolicyOf(string page)
    {
        return $"default-src 'none'; script-src {Digest("script")}; style-src {Digest("style")}; connect-src http: https:; base-uri 'none'; frame-ancestors 'none'";

        string Digest(string tag) =>
            $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(page.Split($"<{tag}>")[1].Split($"</{tag}>")[0].ReplaceLineEndings("\n"))))}'";
    }

    // The name has letters, digits, dots and hyphens only.
    private string Page()
    {
        using var page = new StreamReader(typeof(PhoneGuide).Assembly.GetManifestResourceStream("Qingjian.Host.Phones.guide.html")!);
        return page.ReadToEnd()
            .Replace("{name}", options.Value.Host, StringComparison.Ordinal)
            .Replace("{port}", Port.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{origin}", Origin, StringComparison.Ordinal)
            .Replace("{fingerprint}", authority.Fingerprint, StringComparison.Ordinal);
    }

    private sealed class Unheard : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
