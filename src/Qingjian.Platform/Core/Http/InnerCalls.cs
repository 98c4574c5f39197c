using Microsoft.AspNetCore.Http.Features;

namespace Qingjian.Platform.Core.Http;

/// <summary>Makes an in-process request on behalf of another request. It carries the same credentials and passes routing, sign-in and every guard like an
/// external request, in a service scope of its own.</summary>
public sealed class InnerCalls
{
    private RequestDelegate? pipeline;

    /// <summary>Whether a request was created by this class on behalf of an external request.</summary>
    public static bool IsInner(HttpContext http) => http?.Features.Get<IHttpRequestBodyDetectionFeature>() is InnerBody;

    /// <summary>Marks the place in the pipeline at which inner requests enter.</summary>
    internal RequestDelegate Enter(RequestDelegate next) => pipeline = next;

    /// <summary>Sends a JSON body. It runs to its end even if the outer request is aborted meanwhile.</summary>
    /// <returns>The status code, and the problem details if the request failed.</returns>
    internal async Task<(int Status, InnerProblem? Problem)> Post(HttpContext outer, string path, byte[] body)
    {
        await using var scope = outer.RequestServices.CreateAsyncScope();
        using var answer = new MemoryStream();
        var http = CreateContext(outer, HttpMethods.Post, new PathString(path), scope.ServiceProvider);
        var request = http.Request;
        (request.Body, request.ContentLength, request.ContentType) = (new MemoryStream(body), body.Length, "application/json; charset=utf-8");
        http.Response.Body = answer;
        await Send(http);
        var status = http.Response.StatusCode;
        if (status < StatusCodes.Status300MultipleChoices)
            return (status, null);
        return (status, answer.Length == 0 ? new() : JsonSerializer.Deserialize<InnerProblem>(answer.ToArray(), JsonSerializerOptions.Web));
    }

    /// <summary>Creates a request with the credentials of the outer request. The new request does not depend on the outer one afterwards.</summary>
    internal static HttpContext CreateContext(HttpContext outer, string method, PathString path, IServiceProvider services)
    {
        var http = new DefaultHttpContext { RequestServices = services, TraceIdentifier = outer.TraceIdentifier };
        var request = http.Request;
        foreach (var (name, value) in outer.Request.Headers)
            request.Headers[name] = value;
        (request.Method, request.Scheme, request.Host) = (method, outer.Request.Scheme, outer.Request.Host);
        (request.PathBase, request.Path) = (outer.Request.PathBase, path);
        http.Features.Set<IHttpRequestBodyDetectionFeature>(new InnerBody());
        http.Connection.RemoteIpAddress = outer.Connection.RemoteIpAddress;
        return http;
    }

    /// <summary>Runs an inner request through the pipeline and flushes the body of its response.</summary>
    internal async Task Send(HttpContext http)
    {
        await pipeline!(http);
        await http.Response.BodyWriter.FlushAsync();
    }

    private sealed class InnerBody : IHttpRequestBodyDetectionFeature
    {
        public bool CanHaveBody => true;
    }
}

/// <summary>The problem that an inner request was answered with.</summary>
internal sealed record InnerProblem(
    string Code = "failed",
    string Title = "服务器处理失败，请稍后重试或联系系统管理员。",
    IReadOnlyDictionary<string, string[]>? Errors = null,
    string? Path = null
);
