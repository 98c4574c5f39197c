using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Qingjian.Platform.Core.Duplicates;

namespace Qingjian.Tests.Fixtures;

/// <summary>Gives the POSTs of all tests a key, as the pages do, until their endpoint has succeeded once. A request that writes is sent a second time
/// while it still runs, so each endpoint is tried with a body that it accepts.</summary>
internal sealed partial class SecondSender
{
    private const string CopyHeader = "X-Test-Copy";
    private static readonly HttpClient Client = new(new SocketsHttpHandler { UseCookies = false }) { Timeout = TimeSpan.FromMinutes(15) };
    private static readonly ConcurrentDictionary<string, bool> PathsDone = new();
    private readonly Lazy<Task<HttpResponseMessage>> copy;

    private SecondSender(HttpRequestMessage request, Stream body) => copy = new(() => SendAlone(request, body));

    /// <summary>The endpoints that wrote something for a request with a key.</summary>
    public static ConcurrentDictionary<string, bool> Wrote { get; } = new();

    /// <summary>The endpoints that were sent twice.</summary>
    public static ConcurrentDictionary<string, bool> Sent { get; } = new();

    /// <summary>Each copy that wrote something or was answered otherwise than its original.</summary>
    public static ConcurrentBag<string> Faults { get; } = [];

    public static bool IsCopy(HttpContext http) => http.Request.Headers.ContainsKey(CopyHeader);

    public static void NoteCopy(HttpContext http, IReadOnlyCollection<string> records)
    {
        if (records.Count > 0 && http.Response.StatusCode < 300)
            Faults.Add($"POST {WithoutIds(http.Request)}: the copy wrote {string.Join(", ", records)}");
    }

    /// <summary>Null for a request that is left as it is.</summary>
    public static SecondSender? Prepare(HttpContext http)
    {
        var request = http.Request;
        if (
            request is not { Method: "POST", Scheme: "http", ContentLength: null or < 1 << 20 }
            || (request.ContentLength is null && request.ContentType is not null && !request.HasJsonContentType())
            || request.Headers.ContainsKey(RepeatedRequests.Header)
            || $"{request.Headers.Accept}".Contains("ndjson", StringComparison.Ordinal)
            || request.Path.StartsWithSegments("/api/session")
            || PathsDone.ContainsKey(WithoutIds(request))
        )
            return null;
        request.Headers[RepeatedRequests.Header] = Guid.NewGuid().ToString();
        // The program reads the body first, since a route may still change its limit.
        request.EnableBuffering(bufferThreshold: 8 << 20);
        var again = new HttpRequestMessage(HttpMethod.Post, $"http://127.0.0.1:{http.Connection.LocalPort}{request.Path}{request.QueryString}")
        {
            Content = new ByteArrayContent([]),
        };
        foreach (var (name, values) in request.Headers.Where(header => header.Key is not ("Content-Length" or "Transfer-Encoding" or "Expect")))
            if (!again.Headers.TryAddWithoutValidation(name, (IEnumerable<string?>)values))
                again.Content.Headers.TryAddWithoutValidation(name, (IEnumerable<string?>)values);
        again.Headers.Add(CopyHeader, "1");
        return new(again, request.Body);
    }

    /// <summary>Called when the original has written.</summary>
    public void SendCopy() => _ = copy.Value;

    /// <summary>Runs the original, and holds its answer back until the copy has one.</summary>
    public async Task Run(HttpContext http, RequestDelegate next)
    {
        var output = http.Response.Body;
        using var first = new MemoryStream();
        http.Response.Body = first;
        await next(http);
        await http.Response.BodyWriter.FlushAsync();
        http.Response.Body = output;
        if (copy.IsValueCreated)
            await Compare(http, first.ToArray());
        if (first.Length > 0)
            await output.WriteAsync(first.ToArray());
    }

    private async Task Compare(HttpContext http, byte[] first)
    {
        using var second = await copy.Value;
        if (http.Response.StatusCode is < 200 or > 299 || http.GetEndpoint() is not RouteEndpoint endpoint)
            return;
        var name = ActObserver.NameOf("POST", endpoint);
        var again = await second.Content.ReadAsByteArrayAsync();
        if ((int)second.StatusCode != http.Response.StatusCode || !first.SequenceEqual(again))
            Faults.Add($"{name}: the copy got {(int)second.StatusCode} {await second.Content.ReadAsStringAsync()}");
        (Sent[name], PathsDone[WithoutIds(http.Request)]) = (true, true);
    }

    private static Task<HttpResponseMessage> SendAlone(HttpRequestMessage request, Stream body)
    {
        using (ExecutionContext.SuppressFlow())
            return Task.Run(async () =>
            {
                using var bytes = new MemoryStream();
                body.Position = 0;
                await body.CopyToAsync(bytes);
                request.Content = new ByteArrayContent(bytes.ToArray()) { Headers = { ContentType = request.Content!.Headers.ContentType } };
                return await Client.SendAsync(request);
            });
    }

    private static string WithoutIds(HttpRequest request) => Id().Replace(request.Path.Value ?? "", "*");

    [GeneratedRegex("[0-9a-f]{32}")]
    private static partial Regex Id();
}
