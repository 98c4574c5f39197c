using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>What a life says about taking its acts on many things at once. An act with a route of the life's own may be so taken, unless it issues
/// papers, is as good as a signature, only records facts of one thing, answers something of its own, or is declared singly.</summary>
public static class BulkRules
{
    /// <summary>The act before this is taken on one thing at a time.</summary>
    /// <param name="stateMachine">The life.</param>
    /// <param name="why">A Chinese sentence.</param>
    /// <param name="holds">Only for the things of which this holds; null for all.</param>
    public static StateMachine<T, TState> Singly<T, TState>(this StateMachine<T, TState> stateMachine, string why, Func<T, bool>? holds = null)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Actions[^1].Singly = entity => holds is null || holds(entity) ? why : null;
        return stateMachine;
    }

    /// <summary>The act before this may be taken on many although it issues papers, asks again or records facts.</summary>
    public static StateMachine<T, TState> Together<T, TState>(this StateMachine<T, TState> stateMachine)
        where T : class, IStateful<TState>
        where TState : struct, Enum => stateMachine.Singly("", _ => false);

    /// <summary>Every act of this life that says nothing else is taken on one thing at a time.</summary>
    public static StateMachine<T, TState> AllSingly<T, TState>(this StateMachine<T, TState> stateMachine, string why)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Singly = why;
        return stateMachine;
    }

    /// <summary>The act before this approves the work of others: of many things, some are named at random to be read first.</summary>
    public static StateMachine<T, TState> Reviews<T, TState>(this StateMachine<T, TState> stateMachine)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Actions[^1].Reviews = true;
        return stateMachine;
    }

    /// <summary>Acts that follow one another and take the same body are one act on many. Each thing begins at the first that its state allows.</summary>
    /// <param name="stateMachine">The life.</param>
    /// <param name="name">Name in requests.</param>
    /// <param name="word">Chinese word, e.g. 审核通过并办结.</param>
    /// <param name="acts">Names of acts that were declared before.</param>
    public static StateMachine<T, TState> Chain<T, TState>(this StateMachine<T, TState> stateMachine, string name, string word, params IEnumerable<string> acts)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Chains.Add((name, word, [.. acts.Select(act => stateMachine.Actions.Single(row => row.Name == act))]));
        return stateMachine;
    }
}

/// <summary>An act, or a chain of acts, as it stands with some things.</summary>
/// <param name="Name">In camel case.</param>
/// <param name="Word">Chinese.</param>
/// <param name="Row">Its first line in the table, which is metadata of that line's endpoint.</param>
/// <param name="Request">Type of its body.</param>
/// <param name="Usual">It moves things on, and wants no reason.</param>
/// <param name="Reviews">It approves the work of others.</param>
/// <param name="Barred">By id, why it cannot be done; null where it can.</param>
internal sealed record BulkAction(string Name, string Word, object Row, Type Request, bool Usual, bool Reviews, Dictionary<string, Refusal?> Barred);

/// <summary>What is next to be done to one thing for an act on many.</summary>
/// <param name="Row">The line of the table; null where nothing is.</param>
/// <param name="Word">Its Chinese word.</param>
/// <param name="Version">Of the thing now.</param>
/// <param name="Left">How many further acts of the chain follow it.</param>
/// <param name="Why">Why nothing is.</param>
internal sealed record NextBulkAction(object? Row, string Word, long Version, int Left, Refusal? Why);

/// <summary>The acts of one life for code that knows things by their ids alone.</summary>
internal interface IBulkActions
{
    IStateMachine StateMachine { get; }

    /// <summary>The versions of those things that the caller finds, and every act of his that is open on one of them, or only the one that is named.</summary>
    Task<(Dictionary<string, long> Versions, List<BulkAction> Acts)> Check(
        IServiceProvider scope,
        List<string> ids,
        CancellationToken ct,
        string? only = null
    );

    /// <summary>Whether there is such an act for people, and whether it is the caller's; null where there is none.</summary>
    bool? Suits(string act, Caller caller);

    /// <param name="scope">Of the request.</param>
    /// <param name="id">Of the thing.</param>
    /// <param name="act">Name of the act or chain.</param>
    /// <param name="left">Only so many last acts of a chain are still to be taken.</param>
    /// <param name="ct">Cancels.</param>
    Task<NextBulkAction> Next(IServiceProvider scope, string id, string act, int left, CancellationToken ct);
}

internal sealed class BulkActions<T>(StateMachine<T> stateMachine) : IBulkActions
    where T : class, IStateful
{
    private static readonly Refusal Missing = Refusal.Of("not-found", "没有找到这条记录，它可能已被移除，或不在您的管辖范围内。");

    public IStateMachine StateMachine => stateMachine;

    /// <summary>Whoever holds one of these can take some act on many.</summary>
    public IEnumerable<Permission> Duties =>
        stateMachine.Actions.Where(row => !row.OfPart && (row.Singly is not null || Always(row) is null)).SelectMany(row => new[] { row.Permission, row.Also }).OfType<Permission>();

    public bool? Suits(string act, Caller caller) => All().Find(each => each.Name == act).Rows?.Exists(row => row.Suits(caller));

    public async Task<(Dictionary<string, long> Versions, List<BulkAction> Acts)> Check(
        IServiceProvider scope,
        List<string> ids,
        CancellationToken ct,
        string? only = null
    )
    {
        var (workflow, caller) = (scope.GetRequiredService<Workflow<T>>(), scope.GetRequiredService<CallerContext>().Current);
        var his = All().FindAll(each => each.Chain ? each.Rows.TrueForAll(row => row.Suits(caller)) : each.Rows.Exists(row => row.Suits(caller)));
        his.RemoveAll(each => only is not null && each.Name != only);
        var entities = his.Count == 0 ? [] : await Found(workflow, ids, ct);
        var acts = new List<BulkAction>();
        foreach (var (name, word, rows, chain) in his)
        {
            var (barred, open) = (new Dictionary<string, Refusal?>(), false);
            foreach (var entity in entities)
            {
                var row = rows.Find(each => each.IsAllowedFor(entity) && each.Suits(caller));
                var (useful, why) = row is null ? (false, null) : await workflow.CheckGuard(row, entity, ct);
                barred[entity.Id] = useful ? why ?? Singly(chain ? rows.SkipWhile(each => each != row) : [row!], entity) : Closed(entity, word);
                open |= useful;
            }
            var first = rows.Find(row => row.Suits(caller))!;
            if (open)
                acts.Add(new(name, word, first, first.Request, IsUsual(first), rows.Exists(row => row.Reviews), barred));
        }
        return (entities.ToDictionary(entity => entity.Id, entity => entity.Version), acts);
    }

    public async Task<NextBulkAction> Next(IServiceProvider scope, string id, string act, int left, CancellationToken ct)
    {
        var (_, word, rows, chain) = All().Find(each => each.Name == act);
        var caller = scope.GetRequiredService<CallerContext>().Current;
        if (await Found(scope.GetRequiredService<Workflow<T>>(), [id], ct) is not [var entity])
            return new(null, word, 0, 0, Missing);
        var rest = rows.TakeLast(left).SkipWhile(row => !row.IsAllowedFor(entity) || !(chain || row.Suits(caller))).Take(chain ? left : 1).ToList();
        var why = rest.Count == 0 ? Closed(entity, word) : Singly(rest, entity);
        return why is null ? new(rest[0], rest[0].Label, entity.Version, rest.Count - 1, null) : new(null, word, entity.Version, 0, why);
    }

    // An enterprise may not have been told of its case yet. It finds only what it has acted on, or can act on now.
    private async Task<List<T>> Found(Workflow<T> workflow, List<string> ids, CancellationToken ct)
    {
        var (caller, entities) = (workflow.Db.Caller, await workflow.All.Where(entity => ids.Contains(entity.Id)).ToListAsync(ct));
        if (caller.EnterpriseId is null)
            return entities;
        var known = await workflow.Db.OwnEntities().Select(entity => entity.Id).Where(id => ids.Contains(id)).ToHashSetAsync(ct);
        foreach (var entity in entities)
        foreach (var row in stateMachine.Actions.Where(row => !row.OfPart && row.Suits(caller) && row.IsAllowedFor(entity)))
            if (!known.Contains(entity.Id) && await workflow.CheckGuard(row, entity, ct) is (true, null))
                known.Add(entity.Id);
        return entities.FindAll(entity => known.Contains(entity.Id));
    }

    private static bool IsUsual(ActionDefinition<T> row) => row.MovesOn && !typeof(IHasReason).IsAssignableFrom(row.Request);

    // Chains first. Lines of one name are one act, which is open in the states of all of them.
    private List<(string Name, string Word, List<ActionDefinition<T>> Rows, bool Chain)> All() =>
        [
            .. stateMachine.Chains.Select(chain => (Workflow<T>.Camel(chain.Name), chain.Word, chain.Rows, true)),
            .. stateMachine
                .Actions.Where(row => row is { OfPart: false, Permission: not null })
                .GroupBy(row => Workflow<T>.Camel(row.Name))
                .Select(rows => (rows.Key, rows.First().Label, rows.ToList(), false)),
        ];

    private Refusal Closed(T entity, string word) => Refusal.Of(stateMachine.Refusal, $"现在是“{stateMachine.StateLabelOf(entity)}”，不能{word}。");

    private Refusal? Singly(IEnumerable<ActionDefinition<T>> rows, T entity) =>
        rows.Select(row => row is { Singly: { } own, IsPosted: true } ? own(entity) : Always(row)).FirstOrDefault(why => why is not null) is { } said
            ? Refusal.Of("taken-singly", said)
            : null;

    private string? Always(ActionDefinition<T> row) =>
        stateMachine.Singly
        ?? (
            row.RequiresReauthentication ? $"“{row.Label}”等同于签字，须逐件办理。"
            : row.Previews ? $"“{row.Label}”要出具文书，须逐件阅读后办理。"
            : !row.IsPosted ? $"“{row.Label}”须打开后逐件办理。"
            : RecordsFacts(row) ? $"“{row.Label}”的内容各不相同，须逐件填写。"
            : null
        );

    // A form that leaves the state as it is edits the thing, or notes what happened to it.
    private static bool RecordsFacts(ActionDefinition<T> row) => row is { Asks: InputKind.Form, MovesOn: false } && !typeof(IHasReason).IsAssignableFrom(row.Request);
}
