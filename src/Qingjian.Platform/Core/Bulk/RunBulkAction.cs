using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Bulk;

/// <summary>One action on many entities. Calls the action's own route for each entity, so each has the checks, the commit and the records of a single action,
/// and a refusal for one leaves the others unaffected.</summary>
internal static class RunBulkAction
{
    public const int MaxEntities = 200;

    /// <param name="Type">Entity type.</param>
    /// <param name="Act">Name of the action or chain, as the check gives it.</param>
    /// <param name="Things">Each with the version that was shown.</param>
    /// <param name="Body">The body of the single route without its version; the same for all.</param>
    internal sealed record Request(string Type, string Act, IReadOnlyList<Target> Things, IReadOnlyDictionary<string, JsonElement>? Body = null);

    internal sealed record Target(string Id, long Version);

    /// <param name="Done">Ids of the entities on which the action was taken.</param>
    /// <param name="Kept">Ids of those whose statement now waits for the signature of the enterprise.</param>
    /// <param name="Refused">The entities on which the action was refused, or on which only part of a chain was done.</param>
    /// <param name="Untried">Ids of those that were not reached because the sign-in ran out or has to be confirmed; they can be sent again.</param>
    internal sealed record Answer(List<string> Done, List<string> Kept, List<NotDone> Refused, List<string> Untried);

    public static async Task<Outcome<Answer>> Handle(Request request, HttpContext http, CallerContext caller, CancellationToken ct)
    {
        if (request.Things.Count > MaxEntities)
            return CheckBulkAction.TooMany(MaxEntities, request.Things.Count);
        // This handler writes nothing itself: the route of each action finds the post that allows the action.
        caller.Current = caller.Current.InAllPosts();
        var kind = http.RequestServices.GetServices<IBulkActions>().FirstOrDefault(each => each.StateMachine.Type == request.Type);
        if (kind?.IsPermittedFor(request.Act, caller.Current) is not { } allowed)
            return Refusal.OfField("act-unknown", "act", "该类事项没有此操作，请刷新页面后再试。");
        if (!allowed)
            return await AccessRules.Deny(http, caller.Current, $"无权批量办理 {request.Type}.{request.Act}");
        var answer = new Answer([], [], [], []);
        var warnings = await http.RequestServices.FindWarningRefusals(request.Type, [.. request.Things.Select(each => each.Id)], ct);
        foreach (var entity in request.Things.DistinctBy(each => each.Id))
        {
            if (answer.Untried.Count > 0)
            {
                answer.Untried.Add(entity.Id);
                continue;
            }
            var (status, why) = warnings.TryGetValue((entity.Id, request.Act), out var warning)
                ? (StatusCodes.Status422UnprocessableEntity, warning)
                : await RunOnEntity(kind, request, entity, http, ct);
            if (why is null)
                (status == StatusCodes.Status202Accepted ? answer.Kept : answer.Done).Add(entity.Id);
            else if (status is not (StatusCodes.Status400BadRequest or StatusCodes.Status401Unauthorized or StatusCodes.Status428PreconditionRequired))
                answer.Refused.Add(NotDone.Of(entity.Id, why));
            // These statuses are about the request, not the entity.
            else if (answer.Done.Count + answer.Kept.Count == 0)
                return why.WithStatus(status);
            else
                answer.Untried.Add(entity.Id);
        }
        return answer;
    }

    private static async Task<(int Status, Refusal? Why)> RunOnEntity(IBulkActions kind, Request request, Target entity, HttpContext http, CancellationToken ct)
    {
        var services = http.RequestServices;
        var (routes, caller) = (services.GetRequiredService<ActionRoutes>(), services.GetRequiredService<CallerContext>().Current);
        var (doneSteps, stepsLeft) = ("", int.MaxValue);
        while (true)
        {
            var next = await kind.FindNextAction(services, entity.Id, request.Act, stepsLeft, ct);
            if (next.Row is null || routes.FindRoute(next.Row, caller) is not { } route)
                return FailWithProgress(next.Why ?? Refusal.Of("taken-singly", $"“{next.Word}”须打开后逐件办理。"));
            var body = (request.Body ?? new Dictionary<string, JsonElement>())
                .Where(field => !field.Key.Equals("version", StringComparison.OrdinalIgnoreCase))
                .ToDictionary(field => field.Key, object (field) => field.Value);
            body["version"] = doneSteps.Length == 0 ? entity.Version : next.Version;
            var (status, problem) = await services
                .GetRequiredService<InnerCalls>()
                .Post(http, route.Replace("{id}", entity.Id, StringComparison.Ordinal), JsonSerializer.SerializeToUtf8Bytes(body));
            if (problem is not null)
                return FailWithProgress(new(problem.Code, problem.Title, problem.Errors) { Path = problem.Path }, status);
            if (next.Left == 0 || status == StatusCodes.Status202Accepted)
                return (status, null);
            // A chain that has begun is not broken off because the caller went away.
            (doneSteps, stepsLeft, ct) = ($"{doneSteps}已{next.Word}，", next.Left, CancellationToken.None);
        }

        (int, Refusal?) FailWithProgress(Refusal why, int status = StatusCodes.Status422UnprocessableEntity) =>
            doneSteps.Length == 0
                ? (status, why)
                : (StatusCodes.Status422UnprocessableEntity, why with { Message = $"{doneSteps}下一步未办成：{why.Message}" });
    }
}
