using Microsoft.Extensions.Configuration;
using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Http;

/// <summary>Decides which requests share their answers: what the pages of officials read, while many pages are open. Actions, background work and other
/// programs always read the database, and so does everybody in a small bureau.</summary>
internal sealed class AnswerSharing(KeptAnswers keptAnswers, IConfiguration settings)
{
    /// <summary>The setting for the number of open pages from which a process shares answers.</summary>
    public const string Setting = "Web:ShareAnswersFrom";

    private static readonly AsyncLocal<Request?> CurrentRequest = new();
    private readonly int minOpenPages = settings.GetValue(Setting, 20);
    private int openPages;

    /// <summary>The present request, where it shares answers.</summary>
    public static Request? Current => CurrentRequest.Value is { Ended: false } request ? request : null;

    public async Task Run(HttpContext http, RequestDelegate next)
    {
        var liveDelta = http.Request.Path == "/api/live" ? 1 : 0;
        var request = CurrentRequest.Value = Interlocked.Add(ref openPages, liveDelta) >= minOpenPages && liveDelta == 0 ? CreateRequest(http) : null;
        try
        {
            await next(http);
        }
        finally
        {
            Interlocked.Add(ref openPages, -liveDelta);
            // Work that the request has started may outlast it.
            request?.Ended = true;
        }
    }

    /// <summary>Runs a part of the present request as another caller, who shares answers if the request does.</summary>
    public static async Task<T> RunAs<T>(Caller caller, IServiceProvider services, Func<Task<T>> work)
    {
        var request = CurrentRequest.Value = Current is { } outer && MayShare(caller) ? new(outer.Kept, caller, services) : null;
        try
        {
            return await work();
        }
        finally
        {
            request?.Ended = true;
        }
    }

    private Request? CreateRequest(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method)
        && http.Request.Headers.Authorization.Count == 0
        && http.RequestServices.GetRequiredService<CallerContext>() is { Segment: null, OpenedId: null, Current: var caller }
        && MayShare(caller)
            ? new(keptAnswers, caller, http.RequestServices)
            : null;

    private static bool MayShare(Caller caller) => caller is { Role: not null, Granted: null, EnterpriseId: null, IsOutside: false, SeesOnlyOwnReports: false };

    internal sealed record Request(KeptAnswers Kept, Caller Caller, IServiceProvider Services)
    {
        public bool Ended { get; set; }
    }
}
