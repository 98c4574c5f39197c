using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>The stream of server-sent events. The framework's own result would send each event by itself; here all that wait go in one write.</summary>
internal static class LiveEndpoint
{
    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/live", Listen).Requires(Permission.SignedIn).WithTags("live").ExcludeFromDescription();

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
        var connection = new LiveConnection(caller.Current, signedIn.SessionName) { HeartbeatEvery = lines.HeartbeatEvery };
        // An open connection is a running request, for which the web server would wait until its shutdown timeout.
        await using var end = program.ApplicationStopping.Register(connection.End);
        lines.Add(connection);
        try
        {
            await response.WriteAsync(FormatEvent(new("connected")), ct);
            await foreach (var events in connection.Listen(ct))
                await response.WriteAsync(string.Concat(events.Select(FormatEvent)), ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The page was closed.
        }
        finally
        {
            lines.Remove(connection);
        }
    }

    // A named event is not delivered to the page as a message; it only keeps the connection open.
    private static string FormatEvent(LiveEvent liveEvent) =>
        $"{(liveEvent.Topic == LiveTopics.Heartbeat ? $"event: {liveEvent.Topic}\n" : "")}data: {JsonSerializer.Serialize(liveEvent, JsonSerializerOptions.Web)}\n\n";
}
