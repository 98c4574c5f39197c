using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Starts the declaration of a state transition.</summary>
public static class Transition
{
    /// <summary>In these states; <see cref="Transition{TState}.To"/> says where it leads.</summary>
    public static Transition<TState> From<TState>(params TState[] states)
        where TState : struct, Enum => new(states);
}

/// <summary>A state transition: the states in which an act is allowed, and the state to which it leads.</summary>
/// <typeparam name="TState">States of the thing.</typeparam>
public sealed class Transition<TState>
    where TState : struct, Enum
{
    private readonly TState[] from;

    internal Transition(TState[] from) => this.from = from;

    internal TState? Leads { get; private init; }
    internal IReadOnlyList<TState> Else { get; private init; } = [];
    internal IReadOnlyList<TState> Starts => from;

    /// <summary>Where it leads; without it the state stays.</summary>
    public Transition<TState> To(TState state) => new(from) { Leads = state, Else = Else };

    /// <summary>Where it may lead instead; the act says so by setting the state itself.</summary>
    public Transition<TState> Or(params TState[] states) => new(from) { Leads = Leads, Else = states };
}

/// <summary>One act of a state machine.</summary>
/// <param name="Kind">As the history names it, e.g. <c>order.accept</c>.</param>
/// <param name="Label">Chinese word.</param>
/// <param name="Class">Its class, which the services make.</param>
/// <param name="Permission">Of whoever may take it; null for the program itself.</param>
/// <param name="From">The states that allow it.</param>
/// <param name="Also">A further duty that may take it.</param>
public sealed record ActionSummary(string Kind, string Label, Type Class, Permission? Permission, IReadOnlyList<Enum> From, Permission? Also);

/// <summary>A state machine of any entity type, for code that goes through all of them.</summary>
public interface IStateMachine
{
    /// <summary>Kind of the thing in trail and log, e.g. <c>order</c>.</summary>
    string Type { get; }

    /// <summary>Chinese word for the thing.</summary>
    string Label { get; }

    /// <summary>Topic of live signals that pages of this thing listen to.</summary>
    string Topic { get; }
}

/// <summary>
/// The state machine of one entity type. It is a table of acts (commands), each with its label, its duty (permission) and its transition. Routes, refusals,
/// time line, audit trail, evidence, live signals and the buttons of a page are derived from it.
/// </summary>
/// <typeparam name="T">The thing.</typeparam>
public abstract class StateMachine<T> : IStateMachine
    where T : class, IStateful
{
    private protected StateMachine(string type, string word, string refusal, string topic, string trail) =>
        (Type, Label, Refusal, Topic, AuditPrefix) = (type, word, refusal, topic, trail);

    /// <summary>Kind of the thing in trail and log, e.g. <c>order</c>.</summary>
    public string Type { get; }

    /// <summary>Chinese word for the thing.</summary>
    public string Label { get; }

    /// <summary>Code of the refusal for an act that the state does not allow.</summary>
    public string Refusal { get; }

    /// <inheritdoc />
    public string Topic { get; }

    /// <summary>How the names of its acts begin, e.g. <c>order</c> in <c>order.accept</c>.</summary>
    public string AuditPrefix { get; }

    internal List<ActionDefinition<T>> Actions { get; } = [];

    /// <summary>Its acts in the order of their declaration, for code that describes them.</summary>
    public IEnumerable<ActionSummary> Declared =>
        Actions.Select(row => new ActionSummary($"{AuditPrefix}.{row.Name}", row.Label, row.Act, row.Permission, [.. row.Starts.Cast<Enum>()], row.Also));

    // Acts that are one act on many, and why all acts are taken singly (BulkRules).
    internal List<(string Name, string Word, List<ActionDefinition<T>> Rows)> Chains { get; } = [];
    internal string? Singly { get; set; }

    // What starts when the thing comes into a state.
    internal Action<IServiceProvider, T, DateTimeOffset>? Entered { get; private protected set; }

    // A sentence on why an act of these states is not for now.
    private protected Func<T, IEnumerable<object>, string>? Order { get; set; }

    internal abstract string StateLabelOf(T entity);
    internal abstract object StateOf(T entity);

    // The row of an act class that is open now; else the first, whose refusal then says why not.
    internal ActionDefinition<T> FindAction(Type act, T entity)
    {
        var rows = Actions.Where(row => row.Act == act).ToList();
        return rows.Find(row => row.IsAllowedFor(entity))
            ?? rows.FirstOrDefault()
            ?? throw new InvalidOperationException($"{act.Name} is not declared in the life of {Type}.");
    }

    // Why the state does not allow it, with the words of what the caller may do instead.
    internal Refusal StateRefusal(ActionDefinition<T> row, T entity, IReadOnlyList<string> open) =>
        Vocabulary.Refusal.Of(
            row.Refusal ?? Refusal,
            $"{Label}现在是“{StateLabelOf(entity)}”，"
                + (Actions.Exists(each => each.IsAllowedFor(entity)) ? "" : "不再变动，")
                + $"不能{row.Label}{(row.Article is null ? "" : $"（{row.Article}）")}。"
                + Order?.Invoke(entity, row.Starts)
                + (open.Count == 0 ? "" : $"您现在可以：{string.Join("、", open)}。")
        );
}

/// <summary>A state machine together with the enumeration of its states, each of which has its label from <see cref="LabelAttribute"/>.</summary>
/// <typeparam name="T">The thing.</typeparam>
/// <typeparam name="TState">Its states.</typeparam>
public sealed class StateMachine<T, TState> : StateMachine<T>
    where T : class, IStateful<TState>
    where TState : struct, Enum
{
    /// <param name="type">Kind of the thing in trail and log, e.g. <c>order</c>; acts are called <c>order.accept</c>.</param>
    /// <param name="word">Chinese word for the thing, for refusals.</param>
    /// <param name="refusal">Code of the refusal for an act that the state does not allow.</param>
    /// <param name="topic">Topic of live signals; the type's plural when null.</param>
    /// <param name="trail">How the names of its acts begin; the type when null.</param>
    public StateMachine(string type, string word, string refusal = "act-not-allowed", string? topic = null, string? trail = null)
        : base(type, word, refusal, topic ?? Plural(type), trail ?? type) { }

    private static string Plural(string type) =>
        type switch
        {
            [.., 's' or 'x'] or [.., 'c' or 's', 'h'] => type + "es",
            [.., not ('a' or 'e' or 'o' or 'u'), 'y'] => type[..^1] + "ies",
            _ => type + "s",
        };

    /// <summary>An act for people: a route, a button, a duty.</summary>
    /// <param name="name">Name in addresses and in the trail, e.g. <c>send-back</c>.</param>
    /// <param name="word">Chinese word, e.g. 退回.</param>
    /// <param name="permission">Duty of whoever may do it.</param>
    /// <param name="transition">From where to where.</param>
    /// <param name="path">Last part of the route, where it is not the name; empty for <c>PUT /{id}</c>, which edits the thing itself.</param>
    /// <param name="closed">Code of the refusal in other states, where it is not that of the life.</param>
    /// <param name="also">A further duty that may do it too, at the address where <see cref="WorkflowsModule"/> maps it for that duty.</param>
    public StateMachine<T, TState> UserAction<TAction, TRequest>(string name, string word, Permission permission, Transition<TState> transition, string? path = null, string? closed = null, Permission? also = null)
        where TAction : EntityAction<T, TRequest>
        where TRequest : IRequest
    {
        Actions.Add(new UserActionDefinition<T, TState, TAction, TRequest>(this, name, word, permission, transition, path ?? name) { Refusal = closed, Also = also });
        return this;
    }

    /// <summary>An act for people that does no more than move the thing.</summary>
    /// <param name="name">Name in addresses and in the trail.</param>
    /// <param name="word">Chinese word.</param>
    /// <param name="permission">Duty of whoever may do it.</param>
    /// <param name="transition">From where to where.</param>
    /// <param name="guard">Why this caller cannot do it now; null when he can.</param>
    public StateMachine<T, TState> UserAction<TRequest>(string name, string word, Permission permission, Transition<TState> transition, Func<T, Caller, Refusal?>? guard = null)
        where TRequest : IRequest
    {
        Actions.Add(new UserActionDefinition<T, TState, StateChange<T, TRequest>, TRequest>(this, name, word, permission, transition, name) { Blocks = guard });
        return this;
    }

    /// <summary>An act for people that answers something of its own instead of what the other acts answer.</summary>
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

    /// <summary>An act for people on a part of the thing, e.g. a paper of a case. A route made by hand finds the part and takes the act through
    /// <see cref="Workflow{T}"/>; it is offered beside the part.</summary>
    public StateMachine<T, TState> OnPart<TAction, TRequest>(string name, string word, Permission permission, Transition<TState> transition)
        where TAction : EntityAction<T, TRequest>
        where TRequest : IRequest
    {
        Actions.Add(new ActionDefinition<T, TState, TAction, TRequest>(name, word, permission, transition) { OfPart = true });
        return this;
    }

    /// <summary>An act that nobody clicks: the clock, a fact or another module takes it through <see cref="Workflow{T}.Run"/>.</summary>
    /// <param name="name">Name in the trail.</param>
    /// <param name="word">Chinese word.</param>
    /// <param name="transition">From where to where.</param>
    /// <param name="permission">For an act of people whose route is made by hand and takes it through <see cref="Workflow{T}"/>: whom to offer it.</param>
    public StateMachine<T, TState> SystemAction<TAction, TRequest>(string name, string word, Transition<TState> transition, Permission? permission = null)
        where TAction : EntityAction<T, TRequest>
    {
        Actions.Add(new ActionDefinition<T, TState, TAction, TRequest>(name, word, permission, transition));
        return this;
    }

    /// <summary>The act before this may be taken by the guests of an <see cref="Storage.IShared"/> thing too; all others they only watch.</summary>
    public StateMachine<T, TState> ForGuests()
    {
        Actions[^1].ForGuests = true;
        return this;
    }

    /// <summary>The act before this is as good as a signature: where the policy says so, password or code are asked again.</summary>
    public StateMachine<T, TState> RequiresReauthentication()
    {
        Actions[^1].RequiresReauthentication = true;
        return this;
    }

    /// <summary>The acts before this, back to the last such line, are steps of a law: a state that does not allow one of them names its article.</summary>
    /// <param name="article">As people read it, e.g. 行政强制法第二十八条.</param>
    public StateMachine<T, TState> UnderArticle(string article)
    {
        foreach (var row in Actions)
            row.Article ??= article;
        return this;
    }

    /// <summary>Some acts that lead nowhere are open in other states too, while something holds of the thing.</summary>
    /// <param name="holds">Looks at the row alone.</param>
    /// <param name="names">Names of acts that were declared before.</param>
    public StateMachine<T, TState> AlsoWhile(Func<T, bool> holds, params IEnumerable<string> names)
    {
        foreach (var name in names)
            Actions.Single(row => row.Name == name).AlsoWhile.Add(holds);
        return this;
    }

    /// <summary>Adds a sentence to every refusal that comes from the state: which steps were left out, and which rule asks for them.</summary>
    /// <param name="why">Is given the thing and the states that allow the act.</param>
    public StateMachine<T, TState> InOrder(Func<T, IReadOnlyList<TState>, string> why)
    {
        Order = (entity, starts) => why(entity, [.. starts.Cast<TState>()]);
        return this;
    }

    /// <summary>What starts whenever the thing comes into a state, its first included: the clock of the step.</summary>
    /// <typeparam name="TService">Service that knows how.</typeparam>
    /// <param name="start">Changes the thing, which stands in the new state by now.</param>
    public StateMachine<T, TState> Entering<TService>(Action<TService, T, DateTimeOffset> start)
        where TService : notnull
    {
        Entered = (services, entity, now) => start(services.GetRequiredService<TService>(), entity, now);
        return this;
    }

    internal override string StateLabelOf(T entity) => entity.State.InChinese();

    internal override object StateOf(T entity) => entity.State;
}
