using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.Exports;

/// <summary>Any <c>GET …/export</c> with <c>Prefer: respond-async</c> (RFC 7240) is answered as usual if it ends within a few seconds. Otherwise it is
/// answered with 202 and goes on in the background.</summary>
internal static class PreferBackground
{
    private const string Preference = "respond-async";
    private const int DefaultSeconds = 3,
        MaxSeconds = 60;

    public static Task Run(HttpContext http, RequestDelegate next)
    {
        if (ReadPreferredWait(http.Request) is not { } wait)
            return next(http);
        var caller = http.RequestServices.GetRequiredService<CallerContext>().Current;
        // The session may have changed its post between the outer request and the inner one.
        if (http.Features.Get<ExportCall>() is { } call)
            return call.Post == KeptExport.PostOf(caller)
                ? next(http)
                : Refusal.Of("post-changed", "您刚切换了岗位，请重新导出。").WithStatus(409).ExecuteAsync(http);
        // The API key of another system has no list of exports.
        return caller is { Role: not null, Granted: null } ? Answer(http, caller, wait) : next(http);
    }

    private static async Task Answer(HttpContext http, Caller caller, TimeSpan wait)
    {
        var services = http.RequestServices;
        var call = new ExportCall(http, KeptExport.PostOf(caller), services.GetRequiredService<InnerCalls>().Send);
        // Closing the browser tab meanwhile does not end the export.
        if (wait > TimeSpan.Zero && await call.EndsWithin(wait, CancellationToken.None))
        {
            await using (call)
                await call.CopyTo(http);
        }
        else if (
            (await services.GetRequiredService<RunningExports>().TakeOver(call, services.GetRequiredService<PlatformDb>())).Try(out var export, out var why)
        )
        {
            http.Response.Headers["Preference-Applied"] = Preference;
            await TypedResults.Accepted(ExportsModule.Root, export.View()).ExecuteAsync(http);
        }
        else
            await why.WithStatus(StatusCodes.Status429TooManyRequests).ExecuteAsync(http);
    }

    // Null unless the request is an export that prefers an asynchronous response.
    private static TimeSpan? ReadPreferredWait(HttpRequest request)
    {
        if (!HttpMethods.IsGet(request.Method) || request.Path.Value?.EndsWith("/export", StringComparison.OrdinalIgnoreCase) != true)
            return null;
        var preferences = request.Headers.GetCommaSeparatedValues("Prefer");
        if (!preferences.Contains(Preference, StringComparer.OrdinalIgnoreCase))
            return null;
        var waitText = Array.Find(preferences, each => each.StartsWith("wait=", StringComparison.OrdinalIgnoreCase))?["wait=".Length..];
        return TimeSpan.FromSeconds(
            int.TryParse(waitText, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds) ? Math.Min(seconds, MaxSeconds) : DefaultSeconds
        );
    }
}
