using System.Reflection;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Bulk;

/// <summary>Says for some things of any kinds what the caller can do to which of them, and why not to the others. It changes nothing.</summary>
internal static class CheckBulkAction
{
    public const int Max = 1000;

    internal sealed record Request(IReadOnlyList<string> Ids);

    /// <param name="Versions">By id, to be sent with the act. What is not here has no act for this caller, or he does not find it.</param>
    /// <param name="Acts">Of each kind, those that are open on at least one of its things.</param>
    internal sealed record Answer(IReadOnlyDictionary<string, long> Versions, IReadOnlyList<Offer> Acts);

    /// <param name="Type">Kind of the things.</param>
    /// <param name="Act">Name of the act, or of a chain of acts.</param>
    /// <param name="Word">Chinese word for the button.</param>
    /// <param name="Usual">It moves things on and wants no reason.</param>
    /// <param name="Path">The route of a single thing, whose body it takes; null for one that is only taken singly.</param>
    /// <param name="Asks">What is filled in once for all.</param>
    /// <param name="Text">Where that is a single text, its field.</param>
    /// <param name="Can">Ids of the things on which nothing stands in the way.</param>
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
        if (request.Ids.Count > Max)
            return TooMany(Max, request.Ids.Count);
        db.Caller = db.Caller.InAllPosts();
        var (services, ids) = (http.RequestServices, request.Ids.Distinct().ToList());
        var types = await db.Set<TurnRow>().Where(row => ids.Contains(row.ObjectId)).Select(row => row.ObjectType).Distinct().ToListAsync(ct);
        var (routes, read) = (services.GetRequiredService<ActionRoutes>(), services.GetRequiredService<IOptions<BulkOptions>>().Value.ReadFirst);
        var (versions, offers) = (new Dictionary<string, long>(), new List<Offer>());
        foreach (var kind in services.GetServices<IBulkActions>().Where(each => types.Contains(each.StateMachine.Type)))
        {
            var found = await kind.Check(services, ids, ct);
            foreach (var (id, version) in found.Versions)
                versions[id] = version;
            var warned = found.Acts.Count == 0 ? [] : await services.Warned(kind.StateMachine.Type, [.. found.Versions.Keys], ct);
            foreach (var act in found.Acts)
            {
                foreach (var ((id, _), why) in warned.Where(each => each.Key.Act == act.Name))
                    act.Barred[id] ??= why;
                var (asks, text) = Asked(act.Request);
                var own = ids.FindAll(act.Barred.ContainsKey);
                var can = own.FindAll(id => act.Barred[id] is null);
                List<NotDone> cannot = [.. own.Except(can).Select(id => NotDone.Of(id, act.Barred[id]!))];
                List<string> first = act.Reviews && can.Count > 1 ? [.. can.OrderBy(id => Lot(db, id), StringComparer.Ordinal).Take(read)] : [];
                offers.Add(new(kind.StateMachine.Type, act.Name, act.Word, act.Usual, routes.Of(act.Row, db.Caller), asks, text, can, cannot, first));
            }
        }
        return new Answer(versions, offers);
    }

    public static Refusal TooMany(int max, int asked) => Refusal.Of("too-many-things", $"一次最多{max}项，现在是{asked}项。请缩小范围，分几次办理。");

    // Ticking one more row, or asking again, does not draw anew.
    private static string Lot(PlatformDb db, string id) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{db.Caller.PersonId} {db.Today.DayNumber} {id}")));

    private static (InputKind, TextField?) Asked(Type request) =>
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

/// <summary>Why an act cannot be done, or was not done, to one of many things.</summary>
/// <param name="Id">Of the thing.</param>
/// <param name="Code">That of the single route, or <c>taken-singly</c>.</param>
/// <param name="Why">Chinese.</param>
/// <param name="Errors">Messages by field, where the fault lies in the body.</param>
/// <param name="MendPath">Console address of the form in which the cause is mended.</param>
internal sealed record NotDone(string Id, string Code, string Why, IReadOnlyDictionary<string, string[]>? Errors, string? MendPath)
{
    public static NotDone Of(string id, Refusal why) => new(id, why.Code, why.Message, why.Fields, why.Path);
}
