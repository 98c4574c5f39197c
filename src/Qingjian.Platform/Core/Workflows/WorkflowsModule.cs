using System.Linq.Expressions;
using Microsoft.AspNetCore.Http.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Messaging.Live;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Registers a module's state machines and maps their endpoints.</summary>
public static class WorkflowsModule
{
    /// <summary>Registers a state machine with its actions and its workflow.</summary>
    /// <typeparam name="TDb">Context that maps the entity.</typeparam>
    /// <typeparam name="T">The entity type.</typeparam>
    public static IServiceCollection AddWorkflow<TDb, T>(this IServiceCollection services, StateMachine<T> stateMachine)
        where TDb : ModuleDb
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        foreach (var row in stateMachine.Actions)
            row.Register(services);
        services
            .AddSingleton(stateMachine)
            .AddSingleton<IStateMachine>(stateMachine)
            .AddSingleton(new EntityStore(typeof(T), stateMachine.Type, stateMachine.Label, scope => scope.GetRequiredService<TDb>()))
            .AddSingleton(new KindWord(stateMachine.Type, stateMachine.Label))
            .AddSingleton(PreviewAction.CreatePreviewer(stateMachine))
            .AddSingleton(ReadKnownValues.CreateReader(stateMachine))
            .AddSingleton(EntityLookup.CreateFor(stateMachine))
            .AddSingleton<IBulkActions>(new BulkActions<T>(stateMachine))
            .AddSingleton(new RowActions(typeof(T), new BulkActions<T>(stateMachine).Duties, new(stateMachine.BuildUnderWayCondition)))
            .AddSingleton(new InboxEntriesOf((scope, ct) => WriteMissingTurns.Turns<T>(scope.GetRequiredService<TDb>(), ct)));
        return services.AddScoped(scope => new Workflow<T>(
            scope.GetRequiredService<TDb>(),
            stateMachine,
            scope,
            scope.GetRequiredService<AuditTrail>(),
            scope.GetRequiredService<LiveSignals>()
        ));
    }

    /// <summary>Registers the source of the facts of one enumeration, which then fill the fields that name them.</summary>
    public static IServiceCollection AddFactSource<TFact, TSource>(this IServiceCollection services)
        where TFact : struct, Enum
        where TSource : FactSource<TFact> => services.AddKeyedScoped<IFactSource, TSource>(typeof(TFact));

    /// <summary>Maps every user action as <c>POST /{id}/name</c>, each with its permission.</summary>
    /// <param name="group">Route group of the entities.</param>
    /// <param name="stateMachine">The entities' state machine.</param>
    /// <param name="answer">Builds the response of each action.</param>
    public static void MapWorkflow<T, TAnswer>(this RouteGroupBuilder group, StateMachine<T> stateMachine, Func<T, UnitOfWork, Task<TAnswer>> answer)
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        foreach (var row in stateMachine.Actions)
            row.Map(group, row.Permission, answer);
    }

    /// <summary>Maps <c>POST /{id}/preview/{act}</c>: the papers that an action would issue with this body. It changes nothing.</summary>
    /// <param name="group">Route group of the entities.</param>
    /// <param name="stateMachine">The entities' state machine.</param>
    /// <param name="reads">Permission needed to view the entity; the action's own permission is checked as well.</param>
    public static void MapPreview<T>(this RouteGroupBuilder group, StateMachine<T> stateMachine, Permission reads)
        where T : class, IStateful =>
        group
            .MapPost("/{id}/preview/{act}", (string id, string act, JsonElement body, Workflow<T> workflow, IOptions<JsonOptions> json, CancellationToken ct) =>
                workflow.Preview(id, act, body, json.Value.SerializerOptions, ct)
            )
            .Requires(reads)
            .WithSummary($"{stateMachine.Label}：预览一个步骤将出具的文书");

    /// <summary>Maps all that a simple entity type needs: its list, its export, the page of one entity, and every user action, with an empty
    /// response.</summary>
    public static void MapWorkflow<T, TState, TRow>(this RouteGroupBuilder group, StateMachine<T, TState> stateMachine, ListDefinition<T, TRow> definition)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(definition);
        group.MapList(stateMachine, definition);
        // The view is compiled when the first entity is opened. Otherwise start-up would pay for every entity type.
        group.MapDetails(definition.Reads, (T entity) => definition.ApplyView(entity), entity => definition.HasRunningDeadline(definition.ApplyView(entity)));
        group.MapWorkflow(stateMachine);
    }

    /// <summary>Maps <c>GET /</c> and <c>GET /export</c>.</summary>
    public static void MapList<T, TState, TRow>(this RouteGroupBuilder group, StateMachine<T, TState> stateMachine, ListDefinition<T, TRow> definition)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        ArgumentNullException.ThrowIfNull(definition);
        var entity = Expression.Parameter(typeof(T));
        var tabs = definition.Tabs ?? new Tabs<T, TState>(Expression.Lambda<Func<T, TState>>(Expression.Property(entity, nameof(IStateful<>.State)), entity));
        var from = definition.Source ?? (static (Workflow<T> workflow) => workflow.All);
        definition
            .Map<NoFilter>(group, "/", from, tabs, definition.Topic ?? stateMachine.Topic, ($"{stateMachine.AuditPrefix}.export", stateMachine.Type, "list"))
            .WithSummary($"列出{definition.Title}");
    }

    /// <summary>Maps <c>GET /{id}</c>, which answers a <see cref="EntityDetails{TRow}"/>.</summary>
    /// <param name="group">Route group of the entities.</param>
    /// <param name="reads">Permission needed to view the list.</param>
    /// <param name="view">What the page shows of the entity.</param>
    /// <param name="isRunning">Whether the entity's deadline is running, according to its list. Without it the waiting steps decide.</param>
    public static void MapDetails<T, TRow>(this RouteGroupBuilder group, Permission reads, Func<T, TRow> view, Func<T, bool?>? isRunning = null)
        where T : class, IStateful => EntityDetails<TRow>.Map(group, reads, view, isRunning);

    /// <summary>Maps the actions that a further permission also allows, on a route of their own: e.g. for the party on its own cases.</summary>
    public static void MapWorkflow<T, TAnswer>(
        this RouteGroupBuilder group,
        StateMachine<T> stateMachine,
        Permission also,
        Func<T, UnitOfWork, Task<TAnswer>> answer
    )
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        foreach (var row in stateMachine.Actions.Where(row => row.Also == also))
            row.Map(group, also, answer);
    }

    /// <summary>Maps every user action with an empty response.</summary>
    public static void MapWorkflow<T>(this RouteGroupBuilder group, StateMachine<T> stateMachine)
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(stateMachine);
        foreach (var row in stateMachine.Actions)
            row.Map<object>(group, row.Permission, answer: null);
    }
}
