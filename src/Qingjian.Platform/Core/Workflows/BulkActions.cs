using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>A state machine's rules for bulk actions. An action whose route the state machine maps may be taken in bulk, unless it issues papers, is equivalent
/// to a signature, only records facts about one entity, returns a response of its own, or is declared as one at a time.</summary>
public static class BulkRules
{
    /// <summary>The preceding action is taken on one entity at a time.</summary>
    /// <param name="stateMachine">The state machine.</param>
    /// <param name="why">A Chinese sentence.</param>
    /// <param name="condition">Only for the entities that meet this condition; null for all.</param>
    public static StateMachine<T, TState> OneAtATime<T, TState>(this StateMachine<T, TState> stateMachine, string why, Func<T, bool>? condition = null)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Actions[^1].Singly = entity => condition is null || condition(entity) ? why : null;
        return stateMachine;
    }

    /// <summary>The preceding action may be taken in bulk although it issues papers, requires reauthentication or records facts.</summary>
    public static StateMachine<T, TState> AllowInBulk<T, TState>(this StateMachine<T, TState> stateMachine)
        where T : class, IStateful<TState>
        where TState : struct, Enum => stateMachine.OneAtATime("", _ => false);

    /// <summary>Every action of this state machine is taken on one entity at a time, unless it is declared otherwise.</summary>
    public static StateMachine<T, TState> AllOneAtATime<T, TState>(this StateMachine<T, TState> stateMachine, string why)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Singly = why;
        return stateMachine;
    }

    /// <summary>The preceding action approves the work of others: in bulk, some entities are picked at random to be read first.</summary>
    public static StateMachine<T, TState> Reviews<T, TState>(this StateMachine<T, TState> stateMachine)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Actions[^1].Reviews = true;
        return stateMachine;
    }

    /// <summary>Makes one bulk action of consecutive actions that take the same body. Each entity begins at the first action that its state allows.</summary>
    /// <param name="stateMachine">The state machine.</param>
    /// <param name="name">Name in requests.</param>
    /// <param name="word">Chinese word, e.g. 审核通过并办结.</param>
    /// <param name="acts">Names of actions that are already declared.</param>
    public static StateMachine<T, TState> Chain<T, TState>(this StateMachine<T, TState> stateMachine, string name, string word, params IEnumerable<string> acts)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        stateMachine.Chains.Add((name, word, [.. acts.Select(act => stateMachine.Actions.Single(row => row.Name == act))]));
        return stateMachine;
    }
}

/// <summary>An action, or a chain of actions, with its availability for a set of entities.</summary>
/// <param name="Name">In camel case.</param>
/// <param name="Word">Chinese.</param>
/// <param name="Row">The action's first definition in the state machine, which is also metadata of that definition's endpoint.</param>
/// <param name="Request">Type of its body.</param>
/// <param name="Usual">The action advances entities and needs no reason.</param>
/// <param name="Reviews">The action approves the work of others.</param>
/// <param name="Barred">By entity id, why the action cannot be taken; null where it can.</param>
internal sealed record BulkAction(string Name, string Word, object Row, Type Request, bool Usual, bool Reviews, Dictionary<string, Refusal?> Barred);

/// <summary>The next action on one entity within a bulk action.</summary>
/// <param name="Row">The definition of the next action; null if no action can be taken.</param>
/// <param name="Word">Its Chinese word.</param>
/// <param name="Version">Current version of the entity.</param>
/// <param name="Left">How many further actions of the chain follow this action.</param>
/// <param name="Why">Why no action can be taken.</param>
internal sealed record NextBulkAction(object? Row, string Word, long Version, int Left, Refusal? Why);

/// <summary>The actions of one state machine, for code that knows entities only by their ids.</summary>
internal interface IBulkActions
{
    IStateMachine StateMachine { get; }

    /// <summary>The versions of the entities that the caller can find, and each of his actions that is available on any of them, or only the named
    /// action.</summary>
    Task<(Dictionary<string, long> Versions, List<BulkAction> Acts)> Check(IServiceProvider scope, List<string> ids, CancellationToken ct, string? only = null);

    /// <summary>Whether the caller may take the user action of this name; null where there is no such action.</summary>
    bool? IsPermittedFor(string act, Caller caller);

    /// <param name="scope">The services of the request.</param>
    /// <param name="id">Id of the entity.</param>
    /// <param name="act">Name of the action or chain.</param>
    /// <param name="left">Only this many actions at the end of a chain are still to be taken.</param>
    /// <param name="ct">Cancels.</param>
    Task<NextBulkAction> FindNextAction(IServiceProvider scope, string id, string act, int left, CancellationToken ct);
}

internal sealed class BulkActions<T>(StateMachine<T> stateMachine) : IBulkActions
    where T : class, IStateful
{
    private static readonly Refusal NotFound = Refusal.Of("not-found", "未找到该条记录，可能已被移除，或不在您的管辖范围内。");

    public IStateMachine StateMachine => stateMachine;

    /// <summary>A holder of one of these permissions can take some action in bulk.</summary>
    public IEnumerable<Permission> Duties =>
        stateMachine
            .Actions.Where(row => !row.OfPart && (row.Singly is not null || DescribeWhySingly(row) is null))
            .SelectMany(row => new[] { row.Permission, row.Also })
            .OfType<Permission>();

    public bool? IsPermittedFor(string act, Caller caller) => ListActions().Find(each => each.Name == act).Rows?.Exists(row => row.IsPermittedFor(caller));

    public async Task<(Dictionary<string, long> Versions, List<BulkAction> Acts)> Check(
        IServiceProvider scope,
        List<string> ids,
        CancellationToken ct,
        string? only = null
    )
    {
        var (workflow, caller) = (scope.GetRequiredService<Workflow<T>>(), scope.GetRequiredService<CallerContext>().Current);
        var callerActions = ListActions()
            .FindAll(each => each.Chain ? each.Rows.TrueForAll(row => row.IsPermittedFor(caller)) : each.Rows.Exists(row => row.IsPermittedFor(caller)));
        callerActions.RemoveAll(each => only is not null && each.Name != only);
        var entities = callerActions.Count == 0 ? [] : await LoadVisible(workflow, ids, ct);
        var acts = new List<BulkAction>();
        foreach (var (name, word, rows, chain) in callerActions)
        {
            var (refusals, offeredOnAny) = (new Dictionary<string, Refusal?>(), false);
            foreach (var entity in entities)
            {
                var row = rows.Find(each => each.IsAllowedFor(entity) && each.IsPermittedFor(caller));
                var (offered, why) = row is null ? (false, null) : await workflow.CheckGuard(row, entity, ct);
                refusals[entity.Id] = offered
                    ? why ?? CheckBulkAllowed(chain ? rows.SkipWhile(each => each != row) : [row!], entity)
                    : RefuseForState(entity, word);
                offeredOnAny |= offered;
            }
            var first = rows.Find(row => row.IsPermittedFor(caller))!;
            if (offeredOnAny)
                acts.Add(new(name, word, first, first.Request, IsUsual(first), rows.Exists(row => row.Reviews), refusals));
        }
        return (entities.ToDictionary(entity => entity.Id, entity => entity.Version), acts);
    }

    public async Task<NextBulkAction> FindNextAction(IServiceProvider scope, string id, string act, int left, CancellationToken ct)
    {
        var (_, word, rows, chain) = ListActions().Find(each => each.Name == act);
        var caller = scope.GetRequiredService<CallerContext>().Current;
        if (await LoadVisible(scope.GetRequiredService<Workflow<T>>(), [id], ct) is not [var entity])
            return new(Row: null, word, 0, 0, NotFound);
        var remaining = rows.TakeLast(left)
            .SkipWhile(row => !row.IsAllowedFor(entity) || !(chain || row.IsPermittedFor(caller)))
            .Take(chain ? left : 1)
            .ToList();
        var why = remaining.Count == 0 ? RefuseForState(entity, word) : CheckBulkAllowed(remaining, entity);
        return why is null
            ? new(remaining[0], remaining[0].Label, entity.Version, remaining.Count - 1, Why: null)
            : new(Row: null, word, entity.Version, 0, why);
    }

    // An enterprise may not have been notified of its case yet. It finds only what it has acted on, or can act on now.
    private async Task<List<T>> LoadVisible(Workflow<T> workflow, List<string> ids, CancellationToken ct)
    {
        var (caller, entities) = (workflow.Db.Caller, await workflow.All.Where(entity => ids.Contains(entity.Id)).ToListAsync(ct));
        if (caller.EnterpriseId is null)
            return entities;
        var visibleIds = await workflow.Db.OwnEntities().Select(entity => entity.Id).Where(id => ids.Contains(id)).ToHashSetAsync(ct);
        foreach (var entity in entities)
        foreach (var row in stateMachine.Actions.Where(row => !row.OfPart && row.IsPermittedFor(caller) && row.IsAllowedFor(entity)))
            if (!visibleIds.Contains(entity.Id) && await workflow.CheckGuard(row, entity, ct) is (true, null))
                visibleIds.Add(entity.Id);
        return entities.FindAll(entity => visibleIds.Contains(entity.Id));
    }

    private static bool IsUsual(ActionDefinition<T> row) => row.MovesOn && !typeof(IHasReason).IsAssignableFrom(row.Request);

    // Chains first. Definitions with the same name are one action, which is available in the states of all of them.
    private List<(string Name, string Word, List<ActionDefinition<T>> Rows, bool Chain)> ListActions() =>
        [
            .. stateMachine.Chains.Select(chain => (Workflow<T>.ToCamelCase(chain.Name), chain.Word, chain.Rows, true)),
            .. stateMachine
                .Actions.Where(row => row is { OfPart: false, Permission: not null })
                .GroupBy(row => Workflow<T>.ToCamelCase(row.Name))
                .Select(rows => (rows.Key, rows.First().Label, rows.ToList(), false)),
        ];

    private Refusal RefuseForState(T entity, string word) => Refusal.Of(stateMachine.Refusal, $"现在是“{stateMachine.StateLabelOf(entity)}”，不能{word}。");

    private Refusal? CheckBulkAllowed(IEnumerable<ActionDefinition<T>> rows, T entity) =>
        rows.Select(row => row is { Singly: { } whySingly, IsPosted: true } ? whySingly(entity) : DescribeWhySingly(row)).FirstOrDefault(why => why is not null)
            is { } reason
            ? Refusal.Of("taken-singly", reason)
            : null;

    private string? DescribeWhySingly(ActionDefinition<T> row) =>
        stateMachine.Singly
        ?? (
            row.RequiresReauthentication ? $"“{row.Label}”等同于签字，须逐件办理。"
            : row.Previews ? $"“{row.Label}”要出具文书，须逐件阅读后办理。"
            : !row.IsPosted ? $"“{row.Label}”须打开后逐件办理。"
            : RecordsFacts(row) ? $"“{row.Label}”的内容各不相同，须逐件填写。"
            : null
        );

    // A form that leaves the state unchanged edits the entity, or records what happened to it.
    private static bool RecordsFacts(ActionDefinition<T> row) =>
        row is { Asks: InputKind.Form, MovesOn: false } && !typeof(IHasReason).IsAssignableFrom(row.Request);
}
