using Microsoft.Extensions.Configuration;

namespace Qingjian.Platform.Core.Http;

/// <summary>Headers of every answer and the origin check of every write (domain rules 9.1 and 8).</summary>
internal static class SecurityHeaders
{
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; font-src 'self'; connect-src 'self'; worker-src 'self'; "
        + "media-src 'self' blob:; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    // A worker obeys the policy of its own script. Those that read scans may compile WebAssembly, which no page may, and can open no connection.
    private const string RecognitionPath = "/assets/recognition";
    private const string RecognitionPolicy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; frame-ancestors 'none'";

    // Public pages that other sites may embed. Nobody is signed in there and no action is possible.
    private const string EmbedPath = "/public/embed";

    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">A site that may embed is written wrongly.</exception>
    public static void UseSecurityHeaders(this IApplicationBuilder app)
    {
        var sites = EmbeddingSites.Read(app.ApplicationServices.GetRequiredService<IConfiguration>().GetSection(EmbeddingSites.Setting));
        var embedPolicy = Policy.Replace("frame-ancestors 'none'", $"frame-ancestors {sites}", StringComparison.Ordinal);
        app.Use(
            (http, next) =>
            {
                SetHeaders(http);
                if (http.Request.Path.StartsWithSegments(EmbedPath, StringComparison.OrdinalIgnoreCase))
                    (http.Response.Headers.ContentSecurityPolicy, http.Response.Headers["Cross-Origin-Resource-Policy"]) = (embedPolicy, "cross-origin");
                else if (http.Request.Path.StartsWithSegments(RecognitionPath) && Path.GetExtension(http.Request.Path.Value) is ".js" or ".mjs")
                    http.Response.Headers.ContentSecurityPolicy = RecognitionPolicy;
                return next(http);
            }
        );
    }

    public static void SetHeaders(HttpContext http)
    {
        var headers = http.Response.Headers;
        headers.ContentSecurityPolicy = Policy;
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers["Permissions-Policy"] = "geolocation=(self), camera=(self), microphone=(self)";
        if (http.Request.IsHttps)
            headers.StrictTransportSecurity = "max-age=31536000; includeSubDomains";
        if (http.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase))
            headers.CacheControl = "no-store";
    }

    /// <summary>A write that comes with a foreign Origin is refused; so is a cookie write without the page's own header.</summary>
    public static Task CheckOrigin(HttpContext http, RequestDelegate next)
    {
        var request = http.Request;
        if (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method) || HttpMethods.IsOptions(request.Method))
            return next(http);
        if (http.GetEndpoint()?.Metadata.GetMetadata<FromOutside>() is not null)
            return next(http);
        var origin = request.Headers.Origin.ToString();
        var foreign = origin.Length > 0 && origin != $"{request.Scheme}://{request.Host}";
        var lacksPageHeader = request.Headers.Authorization.Count == 0 && request.Headers["X-Requested-With"] != "qingjian";
        if (!foreign && !lacksPageHeader)
            return next(http);
        var advice = foreign
            ? "请刷新页面再试；如问题持续，请系统管理员检查代理服务器的设置。"
            : "请刷新页面再试；程序调用时，请带上 Authorization 或 X-Requested-With: qingjian 请求头。";
        return Refusal.Of("foreign-origin", $"请求不是从本系统页面发出的，已拒绝。{advice}").WithStatus(403).ExecuteAsync(http);
    }
}
