using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;

namespace Qingjian.Platform.Core.Http;

/// <summary>How much a request may send. An open route takes <see cref="Open"/> bytes unless it declares a limit of its own. A larger body is refused before
/// it is read.</summary>
public static class BodyLimits
{
    /// <summary>Enough for the longest complaint as a browser sends it, with three bytes to a character.</summary>
    public const int Open = 16 << 10;

    private const int MaxAddressLength = 8 << 10;

    /// <summary>An open route for programs that have a key of their own: with it they may send as much as somebody who is signed in.</summary>
    /// <param name="endpoint">The route.</param>
    /// <param name="hasKey">Looks at the headers alone.</param>
    public static RouteHandlerBuilder TakesMoreFrom(this RouteHandlerBuilder endpoint, Func<HttpContext, Task<bool>> hasKey) =>
        endpoint.WithMetadata(new KeyHolders(hasKey));

    internal sealed record KeyHolders(Func<HttpContext, Task<bool>> HasKey);

    /// <summary>Whether the small limit applies to anonymous senders. A request that matches none of our routes, such as the answer of an identity service,
    /// counts as open too.</summary>
    internal static bool HasSmallLimit(Endpoint? endpoint) =>
        endpoint?.Metadata.GetMetadata<AccessRule>()?.Permission is null && endpoint?.Metadata.GetMetadata<IRequestSizeLimitMetadata>() is null;

    /// <summary>The refusal, which names the limit.</summary>
    /// <param name="most">The limit, where it is not the one that the server keeps for this request.</param>
    internal static Refusal TooLarge(HttpContext http, long? most = null)
    {
        // The exception handler has taken the endpoint away.
        var endpoint = http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;
        var bytes = endpoint?.Metadata.GetMetadata<FileSizeLimit>()?.Largest ?? most ?? http.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
        return Refusal
            .Of("too-large", $"提交的内容超过上限（{(bytes >= 1 << 20 ? $"{bytes >> 20} MB" : $"{bytes >> 10} KB")}），请压缩或分次提交。")
            .WithStatus(413);
    }

    /// <summary>Answers without reading the body.</summary>
    internal static Task Refuse(HttpContext http, Refusal problem)
    {
        // Without a limit the server discards the rest of the body for a few seconds. With a limit it would close the connection, and the sender would never
        // read the answer.
        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
            limit.MaxRequestBodySize = null;
        return problem.ExecuteAsync(http);
    }

    internal static Task GuardAddress(HttpContext http, RequestDelegate next) =>
        (http.Request.Path.Value?.Length ?? 0) + (http.Request.QueryString.Value?.Length ?? 0) > MaxAddressLength
            ? Refuse(http, Refusal.Of("address-too-long", "搜索词或筛选条件过长，请缩短后再试。").WithStatus(414))
            : next(http);

    internal static async Task Guard(HttpContext http, RequestDelegate next)
    {
        if (http.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody != true)
        {
            await next(http);
            return;
        }
        var endpoint = http.GetEndpoint();
        var hasSmallLimit = HasSmallLimit(endpoint) && !(endpoint?.Metadata.GetMetadata<KeyHolders>() is { } holders && await holders.HasKey(http));
        var max = hasSmallLimit ? Open : http.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
        if (http.Request.ContentLength > max || (hasSmallLimit && http.Request.ContentLength is null && !await FitsOpenLimit(http)))
        {
            await Refuse(http, TooLarge(http, max));
            return;
        }
        await next(http);
        // Where a body of unknown length outgrows the limit while it is bound, the framework sets the status and says nothing.
        if (http.Response is { StatusCode: StatusCodes.Status413PayloadTooLarge, HasStarted: false })
            await TooLarge(http, max).ExecuteAsync(http);
    }

    private static async Task<bool> FitsOpenLimit(HttpContext http)
    {
        var bytes = new byte[Open + 1];
        var read = await http.Request.Body.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, http.RequestAborted);
        http.Request.Body = new MemoryStream(bytes, 0, read);
        return read <= Open;
    }
}
