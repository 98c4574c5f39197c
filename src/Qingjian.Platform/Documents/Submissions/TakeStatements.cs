using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Submissions;

/// <summary>Middleware for every request by which an enterprise states something. A caller who may sign for the enterprise makes the statement at once. For
/// anybody else the request runs as far as its commit, so that all its checks are made, and is stored as a <see cref="Submission"/>. Signing replays it in the
/// name of the signer.</summary>
internal static class TakeStatements
{
    /// <summary>Marks the endpoint that signs. Its work is done by the endpoint of the stored request.</summary>
    internal sealed record SignsSubmission;

    /// <summary>The answer, with status 202, to somebody whose post does not sign.</summary>
    internal sealed record Kept(string SubmissionId, string Sentence);

    public static async Task Run(HttpContext http, RequestDelegate next)
    {
        var context = http.RequestServices.GetRequiredService<CallerContext>();
        if (context.Current.EnterpriseId is null || HttpMethods.IsGet(http.Request.Method) || http.GetEndpoint() is not RouteEndpoint endpoint)
        {
            await next(http);
            return;
        }
        if (endpoint.Metadata.GetMetadata<SignsSubmission>() is not null && context.Current.May(Permission.SignStatements))
        {
            if (await ReplayStoredRequest(http, context) is { } problem)
                await problem.ExecuteAsync(http);
            else
            {
                await next(http);
                http.SetEndpoint(endpoint);
            }
            return;
        }
        if (endpoint.Metadata.GetMetadata<AccessRule>() is not { Permission: { } permission } || !Permissions.IsStating(permission))
        {
            await next(http);
            return;
        }
        http.Request.EnableBuffering();
        var digest = await SHA256.HashDataAsync(http.Request.Body, http.RequestAborted);
        http.Request.Body.Position = 0;
        var statement = CreateStatement(http, digest);
        context.Statement = statement;
        try
        {
            await next(http);
        }
        catch (UnsignedException unsigned)
        {
            context.Statement = null;
            await (await StoreSubmission(http, endpoint, unsigned, statement)).ExecuteAsync(http);
        }
    }

    // Replaces the current request with the stored one.
    private static async Task<Refusal?> ReplayStoredRequest(HttpContext http, CallerContext context)
    {
        var ct = http.RequestAborted;
        var signRequest = await http.Request.ReadFromJsonAsync<EmptyRequest>(GetJsonOptions(http), ct);
        var id = (string)http.Request.RouteValues["id"]!;
        var db = http.RequestServices.GetRequiredService<PlatformDb>();
        if (await db.Set<Submission>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } kept)
            return Refusal.NotFound;
        context.Current = context.Current.For(kept.EnterpriseId);
        if (kept.State != SubmissionState.Waiting)
            return Refusal.Of("act-not-allowed", $"报送件现在是“{kept.State.InChinese()}”，不再变动，不能签署。");
        if (kept.Version != signRequest?.Version)
            return Refusal.ChangedByOther;
        var endpoint = http
            .RequestServices.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .FirstOrDefault(each =>
                each.RoutePattern.RawText == kept.Pattern && each.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains(kept.Method) == true
            );
        if (endpoint is null)
            return Refusal.Of("submission-outdated", "系统升级后该类报送件须重新填报，请退回填报人。");
        var body = Encoding.UTF8.GetBytes(kept.Body);
        http.Request.Method = kept.Method;
        http.Request.RouteValues = new RouteValueDictionary(kept.Route.ToDictionary(value => value.Key, object? (value) => value.Value));
        (http.Request.Body, http.Request.ContentLength, http.Request.ContentType) = (new MemoryStream(body), body.Length, "application/json; charset=utf-8");
        http.SetEndpoint(endpoint);
        context.Statement = CreateStatement(http, SHA256.HashData(body), id);
        return null;
    }

    private static async Task<IResult> StoreSubmission(HttpContext http, RouteEndpoint endpoint, UnsignedException unsigned, Statement statement)
    {
        var ct = http.RequestAborted;
        http.Request.Body.Position = 0;
        using var reader = new StreamReader(http.Request.Body, Encoding.UTF8);
        var body = await reader.ReadToEndAsync(ct);
        var type = endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        var db = http.RequestServices.GetRequiredService<PlatformDb>();
        var aboutId = unsigned.Act.ObjectId;
        var submission = new Submission
        {
            Id = NewId.Make(),
            Division = unsigned.Division,
            EnterpriseId = unsigned.EnterpriseId,
            Title = unsigned.Act.Title,
            Content =
                type is null || body.Length == 0 ? [] : FilledIn.ListFields(JsonSerializer.Deserialize(body, type, GetJsonOptions(http))!, statement.Names),
            AboutId = aboutId,
            Method = http.Request.Method,
            Pattern = endpoint.RoutePattern.RawText!,
            Route = http.Request.RouteValues.ToDictionary(value => value.Key, value => $"{value.Value}"),
            Body = body,
            FilledById = db.Caller.PersonId,
            FilledBy = db.Caller.Name,
            FilledAt = db.Now,
            DueAt = await db.Set<TurnRow>().Where(row => row.ObjectId == aboutId && row.Box == InboxBox.Todo).MinAsync(row => row.DueAt, ct),
        };
        var workflow = http.RequestServices.GetRequiredService<Workflow<Submission>>();
        await workflow.Commit(submission, workflow.BeginCreate(submission, "fill", "填报", ct));
        return TypedResults.Json(
            new Kept(submission.Id, "已填写完毕，待企业负责人签署后方可报送。"),
            GetJsonOptions(http),
            statusCode: StatusCodes.Status202Accepted
        );
    }

    private static Statement CreateStatement(HttpContext http, byte[] digest, string? signs = null) =>
        new(Convert.ToHexStringLower(digest), http.RequestServices.GetRequiredService<IAgencies>(), http.RequestServices.GetRequiredService<IEnterpriseNames>())
        {
            Signs = signs,
        };

    private static JsonSerializerOptions GetJsonOptions(HttpContext http) =>
        http.RequestServices.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
}
