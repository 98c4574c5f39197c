using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;

namespace Qingjian.Platform.Live;

internal static class LiveEndpoint
{
    internal sealed record Look(string Topic);

    public static void Map(IEndpointRouteBuilder app) => app.MapGet("/api/live", Listen).Requires(Duty.SignedIn).WithTags("live").ExcludeFromDescription();

    /// <summary>Whoever changes something sees at once what comes of it.</summary>
    public static Task NoteActs(HttpContext http, RequestDelegate next)
    {
        if (!HttpMethods.IsGet(http.Request.Method))
            http.RequestServices.GetRequiredService<LiveSignals>().Acts(http.RequestServices.GetRequiredService<CallerContext>().Current.PersonId);
        return next(http);
    }

    private static ServerSentEventsResult<Look> Listen(LiveSignals signals, CallerContext caller, HttpResponse response, CancellationToken stop)
    {
        // nginx would else keep the events back until it has a full buffer.
        response.Headers["X-Accel-Buffering"] = "no";
        return TypedResults.ServerSentEvents(Events(signals, caller.Current.PersonId, stop));
    }

    private static async IAsyncEnumerable<SseItem<Look>> Events(LiveSignals signals, string personId, [EnumeratorCancellation] CancellationToken stop)
    {
        yield return new(new Look("connected"));
        // An event with a name of its own is no message to a page: it only keeps the line open.
        await foreach (var topic in signals.Listen(personId, stop))
            yield return new(new Look(topic), topic == LiveSignals.Heartbeat ? topic : null);
    }
}
