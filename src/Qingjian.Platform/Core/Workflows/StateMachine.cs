using System.Linq.Expressions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Starts the declaration of a state transition.</summary>
public static class Transition
{
    /// <summary>The action is allowed in these states; <see cref="Transition{TState}.To"/> gives its target state.</summary>
    public static Transition<TState> From<TState>(params TState[] states)
        where TState : struct, Enum => new(states);
}

/// <summary>A state transition: the states in which an action is allowed, and the state to which it leads.</summary>
/// <typeparam name="TState">States of the entity.</typeparam>
public sealed class Transition<TState>
    where TState : struct, Enum
{
    private readonly TState[] from;

    internal Transition(TState[] from) => this.from = from;

    internal TState? Leads { get; private init; }
    internal IReadOnlyList<TState> Else { get; private init; } = [];
    internal IReadOnlyList<TState> Starts => from;

    /// <summary>Sets the target state; without one the state does not change.</summary>
    public Transition<TState> To(TState state) => new(from) { Leads = state, Else = Else };

    /// <summary>Alternative target states; the action chooses one by setting the state itself.</summary>
    public Transition<TState> OrTo(params TState[] states) => new(from) { Leads = Leads, Else = states };
}

/// <summary>One action of a state machine.</summary>
/// <param name="Kind">As the history names it, e.g. <c>order.accept</c>.</param>
/// <param name="Label">Chinese word.</param>
/// <param name="Class">The action's class, which the service container creates.</param>
/// <param name="Permission">The permission needed for the action; null for a system action.</param>
/// <param name="From">The states that allow it.</param>
/// <param name="Also">A further permission that allows the action.</param>
public sealed record ActionSummary(string Kind, string Label, Type Class, Permission? Permission, IReadOnlyList<Enum> From, Permission? Also);

/// <summary>A state machine of any entity type, for code that goes through all of them.</summary>
public interface IStateMachine
{
    /// <summary>Entity type in the audit log and the evidence log, e.g. <c>order</c>.</summary>
    string Type { get; }

    /// <summary>Chinese label of the entity type.</summary>
    string Label { get; }

    /// <summary>Topic of the live signals that pages of this entity type subscribe to.</summary>
    string Topic { get; }

    /// <summary>The actions in declaration order, for code that describes them.</summary>
    IEnumerable<ActionSummary> Declared { get; }
}

/// <summary>The state machine of one entity type. It is a table of actions, each with its label, permission and transition. Routes, refusals, history, audit
/// log, evidence, live signals and the buttons of a page are derived from it.</summary>
/// <typeparam name="T">The entity type.</typeparam>
public abstract class StateMachine<T> : IStateMachine
    where T : class, IStateful
{
    private protected StateMachine(string type, string word, string refusal, string topic, string auditPrefix) =>
        (Type, Label, Refusal, Topic, AuditPrefix) = (type, word, refusal, topic, auditPrefix);

    /// <summary>Entity type in the audit log and the evidence log, e.g. <c>order</c>.</summary>
    public string Type { get; }

    /// <summary>Chinese label of the entity type.</summary>
    public string Label { get; }

    /// <summary>Refusal code for an action that the state does not allow.</summary>
    public string Refusal { get; }

    /// <inheritdoc />
    public string Topic { get; }

    /// <summary>Prefix of the action names, e.g. <c>order</c> in <c>order.accept</c>.</summary>
    public string AuditPrefix { get; }

    internal List<ActionDefinition<T>> Actions { get; } = [];

    /// <inheritdoc />
    public IEnumerable<ActionSummary> Declared =>
        Actions.Select(row => new ActionSummary($"{AuditPrefix}.{row.Name}", row.Label, row.Act, row.Permission, [.. row.Starts.Cast<Enum>()], row.Also));

    // Chains of actions that form one bulk action, and why all actions are taken one entity at a time (BulkRules).
    internal List<(string Name, string Word, List<ActionDefinition<T>> Rows)> Chains { get; } = [];
    internal string? Singly { get; set; }

    // Runs when the entity enters a state.
    internal Action<IServiceProvider, T, DateTimeOffset>? Entered { get; private protected set; }

    // Builds a sentence on why an action that is allowed in these states cannot be taken now.
    private protected Func<T, IEnumerable<object>, string>? DescribeOrder { get; set; }

    internal abstract string StateLabelOf(T entity);
    internal abstract object StateOf(T entity);

    // An entity is under way if its state is neither a good end nor set aside, and an action leads on from it other than by setting it aside.
    internal abstract Expression<Func<T, bool>> BuildUnderWayCondition();

    // People's actions on the shortest way to a good state. The way begins with an awaited action; without one it is given only if there is no choice.
    internal abstract IReadOnlyList<ComingStage> FindWayAhead(T entity, IReadOnlyList<string> awaitedActs);

    // The definition of an action class that is available now; otherwise the first, whose refusal then says why not.
    internal ActionDefinition<T> FindAction(Type act, T entity)
    {
        var rows = Actions.Where(row => row.Act == act).ToList();
        return rows.Find(row => row.IsAllowedFor(entity))
            ?? rows.FirstOrDefault()
            ?? throw new InvalidOperationException($"{act.Name} is not declared in the state machine of {Type}.");
    }

    // The refusal for an action that the state does not allow, with the labels of what the caller may do instead.
    internal Refusal StateRefusal(ActionDefinition<T> row, T entity, IReadOnlyList<string> availableLabels) =>
        Vocabulary.Refusal.Of(
            row.Refusal ?? Refusal,
            $"{Label}现在是“{StateLabelOf(entity)}”，"
                + (Actions.Exists(each => each.IsAllowedFor(entity)) ? "" : "不再变动，")
                + $"不能{row.Label}{(row.Article is null ? "" : $"（{row.Article}）")}。"
                + DescribeOrder?.Invoke(entity, row.Starts)
                + (availableLabels.Count == 0 ? "" : $"您现在可以：{string.Join("、", availableLabels)}。")
        );
}

/// <summary>A state machine together with the enumeration of its states, each of which has its label from <see cref="LabelAttribute"/>.</summary>
/// <typeparam name="T">The entity type.</typeparam>
/// <typeparam name="TState">Its states.</typeparam>
public sealed class StateMachine<T, TState> : StateMachine<T>
    where T : class, IStateful<TState>
    where TState : struct, Enum
{
    /// <param name="type">Entity type in the audit log and the evidence log, e.g. <c>order</c>; actions are named like <c>order.accept</c>.</param>
    /// <param name="word">Chinese label of the entity type, for refusals.</param>
    /// <param name="refusal">Refusal code for an action that the state does not allow.</param>
    /// <param name="topic">Topic of live signals; the type's plural when null.</param>
    /// <param name="auditPrefix">Prefix of the action names; the type when null.</param>
    public StateMachine(string type, string word, string refusal = "act-not-allowed", string? topic = null, string? auditPrefix = null)
        : base(type, word, refusal, topic ?? Pluralise(type), auditPrefix ?? type) { }

    private static string Pluralise(string type) =>
        type switch
        {
            [.., 's' or 'x'] or [.., 'c' or 's', 'h'] => type + "es",
            [.., not ('a' or 'e' or 'o' or 'u'), 'y'] => type[..^1] + "ies",
            _ => type + "s",
        };

    /// <summary>A user action: a route, a button, a permission.</summary>
    /// <param name="name">Name in routes and in the audit log, e.g. <c>send-back</c>.</param>
    /// <param name="word">Chinese word, e.g. 退回.</param>
    /// <param name="permission">Permission needed for the action.</param>
    /// <param name="transition">From where to where.</param>
    /// <param name="path">Last part of the route, where it is not the name; empty for <c>PUT /{id}</c>, which edits the entity itself.</param>
    /// <param name="refusalCode">Refusal code in other states, if it differs from the state machine's.</param>
    /// <param name="also">A further permission that also allows the action, on the route that <see cref="WorkflowsModule"/> maps for that permission.</param>
    public StateMachine<T, TState> UserAction<TAction, TRequest>(
        string name,
        string word,
        Permission permission,
        Transition<TState> transition,
        string? path = null,
        string? refusalCode = null,
        Permission? also = null
    )
        where TAction : EntityAction<T, TRequest>
        where TRequest : IRequest
    {
        Actions.Add(
            new UserActionDefinition<T, TState, TAction, TRequest>(this, name, word, permission, transition, path ?? name)
            {
                Refusal = refusalCode,
                Also = also,
            }
        );
        return this;
    }

    /// <summary>A user action that only changes the entity's state.</summary>
    /// <param name="name">Name in routes and in the audit log.</param>
    /// <param name="word">Chinese word.</param>
    /// <param name="permission">Permission needed for the action.</param>
    /// <param name="transition">From where to where.</param>
    /// <param name="guard">Why this caller cannot do it now; null when he can.</param>
    public StateMachine<T, TState> UserAction<TRequest>(
        string name,
        string word,
        Permission permission,
        Transition<TState> transition,
        Func<T, Caller, Refusal?>? guard = null
    )
        where TRequest : IRequest
    {
        Actions.Add(new UserActionDefinition<T, TState, StateChange<T, TRequest>, TRequest>(this, name, word, permission, transition, name) { Blocks = guard });
        return this;
    }

    /// <summary>A user action that returns a response of its own instead of that of the other actions.</summary>
    public StateMachine<T, TState> UserAction<TAction, TRequest, TAnswer>(
        string name,
        string word,
        Permission permission,
        Transition<TState> transition,
        Func<T, UnitOfWork, Task<TAnswer>> answer,
        string? path = null
    )
        where TAction : EntityAction<T, TRequest>
        where TRequest : IRequest
    {
        Actions.Add(new AnsweringActionDefinition<T, TState, TAction, TRequest, TAnswer>(this, name, word, permission, transition, path ?? name, answer));
        return this;
    }

    /// <summary>A user action on a part of the entity, e.g. a paper of a case. A hand-written route finds the part and runs the action through
    /// <see cref="Workflow{T}"/>; the action is offered beside the part.</summary>
    public StateMachine<T, TState> OnPart<TAction, TRequest>(string name, string word, Permission permission, Transition<TState> transition)
        where TAction : EntityAction<T, TRequest>
        where TRequest : IRequest
    {
        Actions.Add(new ActionDefinition<T, TState, TAction, TRequest>(name, word, permission, transition) { OfPart = true });
        return this;
    }

    /// <summary>An action that no user clicks: a timer, an event or another module runs it through <see cref="Workflow{T}.Run"/>.</summary>
    /// <param name="name">Name in the audit log.</param>
    /// <param name="word">Chinese word.</param>
    /// <param name="transition">From where to where.</param>
    /// <param name="permission">For a user action whose hand-written route runs it through <see cref="Workflow{T}"/>: to whom it is offered.</param>
    public StateMachine<T, TState> SystemAction<TAction, TRequest>(string name, string word, Transition<TState> transition, Permission? permission = null)
        where TAction : EntityAction<T, TRequest>
    {
        Actions.Add(new ActionDefinition<T, TState, TAction, TRequest>(name, word, permission, transition));
        return this;
    }

    /// <summary>The guests of an <see cref="Storage.IShared"/> entity may take the preceding action too; they can only watch all other actions.</summary>
    public StateMachine<T, TState> ForGuests()
    {
        Actions[^1].ForGuests = true;
        return this;
    }

    /// <summary>The preceding action is equivalent to a signature: where the policy says so, the password or code must be entered again.</summary>
    public StateMachine<T, TState> RequiresReauthentication()
    {
        Actions[^1].RequiresReauthentication = true;
        return this;
    }

    /// <summary>The actions declared since the last such call are steps prescribed by law: the refusal in a state that does not allow one of them cites its
    /// article.</summary>
    /// <param name="article">As people read it, e.g. 行政强制法第二十八条.</param>
    public StateMachine<T, TState> UnderArticle(string article)
    {
        foreach (var row in Actions)
            row.Article ??= article;
        return this;
    }

    /// <summary>Some actions that do not change the state are available in other states too, while the entity meets a condition.</summary>
    /// <param name="condition">The condition, which reads only the entity's row.</param>
    /// <param name="names">Names of actions that are already declared.</param>
    public StateMachine<T, TState> AlsoWhile(Func<T, bool> condition, params IEnumerable<string> names)
    {
        foreach (var name in names)
            Actions.Single(row => row.Name == name).AlsoWhile.Add(condition);
        return this;
    }

    /// <summary>Adds a sentence to every refusal that comes from the state: which steps were left out, and which rule asks for them.</summary>
    /// <param name="why">Receives the entity and the states that allow the action.</param>
    public StateMachine<T, TState> ExplainOrder(Func<T, IReadOnlyList<TState>, string> why)
    {
        DescribeOrder = (entity, starts) => why(entity, [.. starts.Cast<TState>()]);
        return this;
    }

    /// <summary>What starts whenever the entity enters a state, including the initial state: the deadline of that step.</summary>
    /// <typeparam name="TService">The service that starts the deadline.</typeparam>
    /// <param name="start">Changes the entity, which is already in the new state.</param>
    public StateMachine<T, TState> OnEnteringState<TService>(Action<TService, T, DateTimeOffset> start)
        where TService : notnull
    {
        Entered = (services, entity, now) => start(services.GetRequiredService<TService>(), entity, now);
        return this;
    }

    internal override string StateLabelOf(T entity) => entity.State.InChinese();

    internal override object StateOf(T entity) => entity.State;

    internal override Expression<Func<T, bool>> BuildUnderWayCondition()
    {
        var entity = Expression.Parameter(typeof(T));
        var tests =
            from state in Enum.GetValues<TState>()
            where state.ToneOf() is not (Tone.Good or Tone.Paused or Tone.Plain)
            where Actions.Exists(row => row.Starts.Contains(state) && row.Targets.Cast<TState>().Any(to => !to.Equals(state) && to.ToneOf() != Tone.Paused))
            select Expression.Equal(Expression.Property(entity, nameof(IStateful<>.State)), Expression.Constant(state));
        return Expression.Lambda<Func<T, bool>>(tests.Aggregate((Expression)Expression.Constant(false), Expression.OrElse), entity);
    }

    internal override IReadOnlyList<ComingStage> FindWayAhead(T entity, IReadOnlyList<string> awaitedActs)
    {
        var (ways, seen) = (new Queue<(TState State, ComingStage[] Stages)>([(entity.State, [])]), new HashSet<TState> { entity.State });
        while (ways.TryDequeue(out var way))
        {
            var moves = (
                from row in Actions
                where row.Starts.Contains(way.State)
                from target in row.Targets.Cast<TState>()
                where !seen.Contains(target) && target.ToneOf() is not (Tone.Bad or Tone.Paused or Tone.Orange)
                select (
                    Target: target,
                    IsOfPeople: row.Permission is not null,
                    Stage: new ComingStage(Workflow<T>.ToCamelCase(row.Name), row.Label, target.InChinese())
                )
            ).ToList();
            if (way.Stages.Length == 0 && moves.FindAll(move => awaitedActs.Contains(move.Stage.Act)) is { Count: > 0 } awaited)
                moves = awaited;
            else if (way.Stages.Length == 0 && moves.DistinctBy(move => move.Stage.Act).Count() > 1)
                return [];
            foreach (var (target, _, stage) in moves.Where(move => move.IsOfPeople && seen.Add(move.Target)))
            {
                if (target.ToneOf() == Tone.Good)
                    return [.. way.Stages, stage];
                ways.Enqueue((target, [.. way.Stages, stage]));
            }
        }
        return [];
    }
}
