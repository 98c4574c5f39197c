using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>The stream of server-sent events. The framework's own result would send each event by itself; here all that wait go in one write.</summary>
internal static class LiveEndpoint
{
    public static void Map(IEndpointRouteBuilder app) => app.MapGroup("/api").MapGet("/live", Listen).Requires(Permission.SignedIn).WithTags("live").ExcludeFromDescription();

    [NoReadLimit]
    private static async Task Listen(
        LiveConnections lines,
        CallerContext caller,
        ISignedIn signedIn,
        IHostApplicationLifetime program,
        HttpResponse response,
        CancellationToken ct
    )
    {
        (response.ContentType, response.Headers.CacheControl, response.Headers.ContentEncoding) = ("text/event-stream", "no-cache,no-store", "identity");
        // nginx would else keep the events back until it has a full buffer.
        response.Headers["X-Accel-Buffering"] = "no";
        response.HttpContext.Features.GetRequiredFeature<IHttpResponseBodyFeature>().DisableBuffering();
        var line = new LiveConnection(caller.Current, signedIn.SessionName) { HeartbeatEvery = lines.HeartbeatEvery };
        // An open connection is a running request, for which the web server would wait until its shutdown timeout.
        await using var end = program.ApplicationStopping.Register(line.End);
        lines.Add(line);
        try
        {
            await response.WriteAsync(Event(new("connected")), ct);
            await foreach (var looks in line.Listen(ct))
                await response.WriteAsync(string.Concat(looks.Select(Event)), ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The page was closed.
        }
        finally
        {
            lines.Remove(line);
        }
    }

    // A named event is not delivered to the page as a message; it only keeps the connection open.
    private static string Event(Look look) =>
        $"{(look.Topic == LiveTopics.Heartbeat ? $"event: {look.Topic}\n" : "")}data: {JsonSerializer.Serialize(look, JsonSerializerOptions.Web)}\n\n";
}
