using Microsoft.Extensions.DependencyInjection.Extensions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>One line of a life's table.</summary>
/// <param name="act">Class of the act.</param>
/// <param name="name">Name in the trail, behind the type.</param>
/// <param name="word">Chinese word.</param>
/// <param name="permission">Duty of whoever may do it; null for the house itself.</param>
internal abstract class ActionDefinition<T>(Type act, string name, string word, Permission? permission)
    where T : class, IStateful
{
    public Type Act => act;
    public string Name => name;
    public string Label => word;
    public Permission? Permission => permission;

    /// <summary>Code of the refusal in a state that does not allow it, where it is not that of the life.</summary>
    public string? Refusal { get; init; }

    /// <summary>A further duty that may do it too, at an address of its own.</summary>
    public Permission? Also { get; init; }

    /// <summary>It is done to a part of the thing and offered beside that part.</summary>
    public bool OfPart { get; init; }

    /// <summary>Guests of a shared thing may do it too.</summary>
    public bool ForGuests { get; set; }

    /// <summary>Its route bears <see cref="Reauthentication.ByPolicy"/>.</summary>
    public bool RequiresReauthentication { get; set; }

    /// <summary>The articles that give it its place among the other acts, as people read them; null where no law does.</summary>
    public string? Article { get; set; }

    /// <summary>It issues papers, which can be read before it is done.</summary>
    public virtual bool Previews => false;

    /// <summary>What stands in the way of a caller, for an act without a class of its own.</summary>
    public Func<T, Caller, Vocabulary.Refusal?>? Blocks { get; init; }

    /// <summary>What opens it beside the states of its way.</summary>
    public List<Func<T, bool>> AlsoWhile { get; } = [];

    /// <summary>Why it is not taken on a thing together with others; null where the life does not say (<see cref="BulkRules"/>).</summary>
    public Func<T, string?>? Singly { get; set; }

    /// <summary>It approves the work of others.</summary>
    public bool Reviews { get; set; }

    /// <summary>The life maps it as <c>POST /{id}/name</c>.</summary>
    public virtual bool IsPosted => false;

    /// <summary>It leads to a state.</summary>
    public virtual bool MovesOn => false;

    /// <summary>Type of its body.</summary>
    public virtual Type Request => typeof(EmptyRequest);

    /// <summary>What the caller has to fill in.</summary>
    public abstract InputKind Asks { get; }

    /// <summary>Whether the caller's post may do it.</summary>
    public bool Suits(Caller caller) => (Permission is { } permission && caller.May(permission)) || (Also is { } also && caller.May(also));

    /// <summary>The states that allow it.</summary>
    public abstract IEnumerable<object> Starts { get; }

    /// <summary>Whether the state allows it.</summary>
    public abstract bool IsAllowedFor(T entity);

    /// <summary>What the act itself says in a state that does not allow it; null for the words of the life.</summary>
    public abstract Vocabulary.Refusal? Closed(IServiceProvider services, T entity);

    /// <summary>Moves the thing to where the act leads, unless the act chose one of its other ends itself.</summary>
    public abstract void Lead(T entity, object was);

    /// <summary>Whether there is anything to do it to.</summary>
    public abstract Task<bool> Useful(IServiceProvider services, T entity, UnitOfWork work);

    /// <summary>What stands in the way although the state allows it.</summary>
    public abstract Task<Vocabulary.Refusal?> Guard(IServiceProvider services, T entity, UnitOfWork work);

    /// <summary>Does it, or says why not.</summary>
    public abstract Task<Vocabulary.Refusal?> Execute(IServiceProvider services, T entity, object request, UnitOfWork work);

    /// <summary>What is asked, read from a body whose act is known by its name alone.</summary>
    /// <exception cref="BadHttpRequestException">The body is not what the act asks for.</exception>
    public abstract object Read(JsonElement body, JsonSerializerOptions options);

    public abstract void Register(IServiceCollection services);

    /// <summary>The route of an act for people, who need <paramref name="permission"/>; <paramref name="answer"/> makes what it answers, null answers
    /// nothing.</summary>
    public virtual void Map<TAnswer>(RouteGroupBuilder group, Permission? permission, Func<T, UnitOfWork, Task<TAnswer>>? answer) { }
}

/// <summary>An act that the house takes by itself, or that has a route of its own.</summary>
internal class ActionDefinition<T, TState, TAction, TRequest>(string name, string word, Permission? permission, Transition<TState> transition) : ActionDefinition<T>(typeof(TAction), name, word, permission)
    where T : class, IStateful<TState>
    where TState : struct, Enum
    where TAction : EntityAction<T, TRequest>
{
    public override InputKind Asks { get; } =
        typeof(TRequest) == typeof(EmptyRequest) ? InputKind.Nothing
        : typeof(TRequest) == typeof(ReasonRequest) ? InputKind.Reason
        : InputKind.Form;

    public override bool MovesOn => transition.Leads is not null;

    public override Type Request => typeof(TRequest);

    public override IEnumerable<object> Starts => transition.Starts.Cast<object>();

    public override bool IsAllowedFor(T entity) => transition.Starts.Contains(entity.State) || AlsoWhile.Exists(holds => holds(entity));

    public override Vocabulary.Refusal? Closed(IServiceProvider services, T entity) => services.GetRequiredService<TAction>().StateRefusal(entity);

    public override void Lead(T entity, object was)
    {
        var chosen = entity.State;
        if (chosen.Equals((TState)was))
            entity.State = transition.Leads ?? chosen;
        else if (!transition.Else.Contains(chosen) && !chosen.Equals(transition.Leads))
            throw new InvalidOperationException($"{Act.Name} leads to {chosen}, which its way does not name.");
    }

    public override Task<bool> Useful(IServiceProvider services, T entity, UnitOfWork work) => services.GetRequiredService<TAction>().IsOffered(entity, work);

    public override Task<Vocabulary.Refusal?> Guard(IServiceProvider services, T entity, UnitOfWork work) =>
        Blocks is null ? services.GetRequiredService<TAction>().Guard(entity, work) : Task.FromResult(Blocks(entity, work.Caller));

    public override Task<Vocabulary.Refusal?> Execute(IServiceProvider services, T entity, object request, UnitOfWork work) =>
        services.GetRequiredService<TAction>().Execute(entity, (TRequest)request, work);

    public override object Read(JsonElement body, JsonSerializerOptions options)
    {
        try
        {
            return body.Deserialize<TRequest>(options) ?? throw new BadHttpRequestException("An act needs a body.");
        }
        catch (JsonException fault)
        {
            throw new BadHttpRequestException("The body does not fit the act.", fault);
        }
    }

    public override void Register(IServiceCollection services) => services.TryAddScoped<TAction>();
}

/// <summary>An act for people, with its route.</summary>
internal class UserActionDefinition<T, TState, TAction, TRequest>(StateMachine<T> stateMachine, string name, string word, Permission permission, Transition<TState> transition, string path)
    : ActionDefinition<T, TState, TAction, TRequest>(name, word, permission, transition)
    where T : class, IStateful<TState>
    where TState : struct, Enum
    where TAction : EntityAction<T, TRequest>
    where TRequest : IRequest
{
    public override bool IsPosted => path.Length > 0;

    public override bool Previews => Act.IsDefined(typeof(IssuesAttribute), inherit: false);

    public override void Map<TAnswer>(RouteGroupBuilder group, Permission? permission, Func<T, UnitOfWork, Task<TAnswer>>? answer) => Route(group, permission!.Value, answer);

    protected void Route<TAnswer>(RouteGroupBuilder group, Permission permission, Func<T, UnitOfWork, Task<TAnswer>>? answer)
    {
        // An act without a path of its own edits the thing itself.
        var (method, pattern) = path.Length == 0 ? (HttpMethods.Put, "/{id}") : (HttpMethods.Post, $"/{{id}}/{path}");
        var route = answer is null
            ? group.MapMethods(
                pattern,
                [method],
                async Task<Refusal?> (string id, TRequest request, Workflow<T> workflow, CancellationToken ct) =>
                    (await workflow.RunForUser(this, id, request, ct)).Try(out _, out var problem) ? null : problem
            )
            : group.MapMethods(
                pattern,
                [method],
                async Task<Outcome<TAnswer>> (string id, TRequest request, Workflow<T> workflow, CancellationToken ct) =>
                    (await workflow.RunForUser(this, id, request, ct)).Try(out var done, out var problem)
                        ? await answer(done.Entity, done.Work)
                        : problem
            );
        route.Requires(permission).WithMetadata(new DeclaredAction($"{stateMachine.AuditPrefix}.{Name}", Act)).WithSummary($"{stateMachine.Label}：{Label}");
        if (IsPosted)
            route.WithMetadata(new RouteOfRow(this));
        if (RequiresReauthentication)
            route.WithMetadata(Reauthentication.ByPolicy);
    }
}

/// <summary>An act for people that answers something of its own.</summary>
internal sealed class AnsweringActionDefinition<T, TState, TAction, TRequest, TOwn>(
    StateMachine<T> stateMachine,
    string name,
    string word,
    Permission permission,
    Transition<TState> transition,
    string path,
    Func<T, UnitOfWork, Task<TOwn>> own
) : UserActionDefinition<T, TState, TAction, TRequest>(stateMachine, name, word, permission, transition, path)
    where T : class, IStateful<TState>
    where TState : struct, Enum
    where TAction : EntityAction<T, TRequest>
    where TRequest : IRequest
{
    // Among many its answer would be lost.
    public override bool IsPosted => false;

    public override void Map<TAnswer>(RouteGroupBuilder group, Permission? permission, Func<T, UnitOfWork, Task<TAnswer>>? answer) => Route(group, permission!.Value, own);
}

/// <summary>On the endpoint of an act, by which an act on many finds it.</summary>
internal sealed record RouteOfRow(object Row);

/// <summary>On the endpoint of an act that stands in the table of a life.</summary>
/// <param name="Kind">The act, e.g. <c>order.accept</c>.</param>
/// <param name="Act">Its class.</param>
public sealed record DeclaredAction(string Kind, Type Act);
