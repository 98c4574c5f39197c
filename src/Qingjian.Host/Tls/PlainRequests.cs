namespace Qingjian.Host.Tls;

/// <summary>Answers what came over the network in plain HTTP. Only the health checks are served. A browser gets the guide to trusting the
/// installation's authority, which leads on to the same page over TLS; everything else is refused.</summary>
internal static class PlainRequests
{
    /// <summary>This path answers 204 to any origin, with and without TLS. The guide uses it to learn whether the name resolves and the certificate is
    /// trusted.</summary>
    private const string ProbePath = "/reachable";

    private static readonly Refusal HttpsRequired = Refusal.Of(
        "https-required",
        "本系统不接受未加密的访问。请改用 https:// 开头的网址；如经过代理服务器，请系统管理员在代理上启用 HTTPS，并核对 Proxy:TrustedNetworks。"
    );

    /// <param name="authorities">Null where the program serves no TLS itself.</param>
    public static Task Guard(HttpContext http, RequestDelegate next, LocalAuthorities? authorities)
    {
        var (request, response) = (http.Request, http.Response);
        if (authorities is not null && request.Path == ProbePath)
        {
            (response.Headers.AccessControlAllowOrigin, response.Headers.CacheControl, response.StatusCode) = ("*", "no-store", StatusCodes.Status204NoContent);
            return Task.CompletedTask;
        }
        if (!Proxies.CameUnencrypted(http) || InnerCalls.IsInner(http) || request.Path.StartsWithSegments("/health"))
            return next(http);
        if (authorities is null || !HttpMethods.IsGet(request.Method) || request.Path.StartsWithSegments("/api"))
            return HttpsRequired.WithStatus(StatusCodes.Status403Forbidden).ExecuteAsync(http);
        var localAddress = http.Connection.LocalIpAddress!;
        var authority = authorities.GetAuthority(localAddress);
        response.Headers.CacheControl = "no-store";
        if (request.Path == "/qingjian-ca.crt")
        {
            response.ContentType = "application/x-x509-ca-cert";
            return response.WriteAsync(authority.Authority.ExportCertificatePem() + "\n");
        }
        // The port is the one that the browser named, which a container or a router may have mapped to another.
        var page = RenderGuide(new(authority, localAddress, request.Host.Port is > 0 and <= ushort.MaxValue and { } port ? port : 80));
        (response.ContentType, response.Headers.ContentSecurityPolicy) = ("text/html; charset=utf-8", BuildSecurityPolicy(page));
        return response.WriteAsync(page);
    }

    // The page is one file, so its own script and style are allowed by their digests.
    private static string BuildSecurityPolicy(string page)
    {
        return $"default-src 'none'; script-src {Digest("script")}; style-src {Digest("style")}; connect-src http: https:; base-uri 'none'; frame-ancestors 'none'";

        string Digest(string tag) =>
            $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(page.Split($"<{tag}>")[1].Split($"</{tag}>")[0].ReplaceLineEndings("\n"))))}'";
    }

    // Nothing needs escaping: a host name has only letters, digits, dots and hyphens, and an IP address is safe too.
    private static string RenderGuide(LocalAuthorities.Entrance entrance)
    {
        using var page = new StreamReader(typeof(PlainRequests).Assembly.GetManifestResourceStream("Qingjian.Host.Tls.guide.html")!);
        return page.ReadToEnd()
            .Replace("{name}", entrance.Authority.Name, StringComparison.Ordinal)
            .Replace("{origin}", entrance.Origin, StringComparison.Ordinal)
            .Replace("{fingerprint}", entrance.Authority.Fingerprint, StringComparison.Ordinal);
    }
}
