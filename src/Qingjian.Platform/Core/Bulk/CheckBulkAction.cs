using System.Reflection;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Bulk;

/// <summary>For a set of entities of any types, says which actions the caller can take on which of them, and why not on the others. Changes nothing.</summary>
internal static class CheckBulkAction
{
    public const int MaxIds = 1000;

    internal sealed record Request(IReadOnlyList<string> Ids);

    /// <param name="Versions">By id, to be sent with the action. An entity that is missing here has no action for this caller, or he cannot find it.</param>
    /// <param name="Acts">For each entity type, the actions that are available on at least one of its entities.</param>
    internal sealed record Answer(IReadOnlyDictionary<string, long> Versions, IReadOnlyList<Offer> Acts);

    /// <param name="Type">Entity type.</param>
    /// <param name="Act">Name of the action, or of a chain of actions.</param>
    /// <param name="Word">Chinese word for the button.</param>
    /// <param name="Usual">The action moves the entities forward and needs no reason.</param>
    /// <param name="Path">The route for a single entity, whose body the bulk action takes; null for an action that is only taken singly.</param>
    /// <param name="Asks">What is filled in once for all.</param>
    /// <param name="Text">Where that is a single text, its field.</param>
    /// <param name="Can">Ids of the entities on which nothing blocks the action.</param>
    /// <param name="Cannot">The others of this kind.</param>
    /// <param name="ReadFirst">Of those that can be approved, some to be read first. They are the same for a person all day.</param>
    internal sealed record Offer(
        string Type,
        string Act,
        string Word,
        bool Usual,
        string? Path,
        InputKind Asks,
        TextField? Text,
        IReadOnlyList<string> Can,
        IReadOnlyList<NotDone> Cannot,
        IReadOnlyList<string> ReadFirst
    );

    internal sealed record TextField(string Key, bool Required);

    public static async Task<Outcome<Answer>> Handle(Request request, HttpContext http, PlatformDb db, CancellationToken ct)
    {
        if (request.Ids.Count > MaxIds)
            return TooMany(MaxIds, request.Ids.Count);
        db.Caller = db.Caller.InAllPosts();
        var (services, ids) = (http.RequestServices, request.Ids.Distinct().ToList());
        var types = await db.Set<TurnRow>().Where(row => ids.Contains(row.ObjectId)).Select(row => row.ObjectType).Distinct().ToListAsync(ct);
        var (routes, readFirstCount) = (services.GetRequiredService<ActionRoutes>(), services.GetRequiredService<IOptions<BulkOptions>>().Value.ReadFirst);
        var (versions, offers) = (new Dictionary<string, long>(), new List<Offer>());
        foreach (var kind in services.GetServices<IBulkActions>().Where(each => types.Contains(each.StateMachine.Type)))
        {
            var found = await kind.Check(services, ids, ct);
            foreach (var (id, version) in found.Versions)
                versions[id] = version;
            var warnings = found.Acts.Count == 0 ? [] : await services.FindWarningRefusals(kind.StateMachine.Type, [.. found.Versions.Keys], ct);
            foreach (var act in found.Acts)
            {
                foreach (var ((id, _), why) in warnings.Where(each => each.Key.Act == act.Name))
                    act.Barred[id] ??= why;
                var (asks, text) = DescribeInput(act.Request);
                var actIds = ids.FindAll(act.Barred.ContainsKey);
                var can = actIds.FindAll(id => act.Barred[id] is null);
                List<NotDone> cannot = [.. actIds.Except(can).Select(id => NotDone.Of(id, act.Barred[id]!))];
                List<string> readFirstIds =
                    act.Reviews && can.Count > 1 ? [.. can.OrderBy(id => DrawKey(db, id), StringComparer.Ordinal).Take(readFirstCount)] : [];
                offers.Add(
                    new(kind.StateMachine.Type, act.Name, act.Word, act.Usual, routes.FindRoute(act.Row, db.Caller), asks, text, can, cannot, readFirstIds)
                );
            }
        }
        return new Answer(versions, offers);
    }

    public static Refusal TooMany(int max, int asked) => Refusal.Of("too-many-things", $"一次最多{max}项，已选{asked}项。请缩小范围，分几次办理。");

    // A stable random sort key, so that ticking one more row, or asking again, does not draw a different sample.
    private static string DrawKey(PlatformDb db, string id) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{db.Caller.PersonId} {db.Today.DayNumber} {id}")));

    private static (InputKind, TextField?) DescribeInput(Type request) =>
        request.GetConstructors().Take(1).SelectMany(each => each.GetParameters()).Where(each => each.Name != nameof(IRequest.Version)).ToList() switch
        {
            [] => (InputKind.Nothing, null),
            [var only] when only.ParameterType == typeof(string) && only.Name is "Reason" or "Remark" or "Opinion" or "Note" => (
                InputKind.Reason,
                new(JsonNamingPolicy.CamelCase.ConvertName(only.Name), new NullabilityInfoContext().Create(only).WriteState == NullabilityState.NotNull)
            ),
            _ => (InputKind.Form, null),
        };
}

/// <summary>Why an action cannot be taken, or was not taken, on one of many entities.</summary>
/// <param name="Id">Id of the entity.</param>
/// <param name="Code">That of the single route, or <c>taken-singly</c>.</param>
/// <param name="Why">Chinese.</param>
/// <param name="Errors">Messages by field, where the fault lies in the body.</param>
/// <param name="MendPath">Console address of the form in which the cause can be fixed.</param>
internal sealed record NotDone(string Id, string Code, string Why, IReadOnlyDictionary<string, string[]>? Errors, string? MendPath)
{
    public static NotDone Of(string id, Refusal why) => new(id, why.Code, why.Message, why.Fields, why.Path);
}
