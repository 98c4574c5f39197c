namespace Qingjian.Platform.Core.Events;

/// <summary>
/// An event handler for one kind of fact (domain event). It runs as the system in a scope of its own. Its first commit stores a receipt, so a second delivery
/// does nothing.
/// </summary>
/// <typeparam name="TEvent">A record from another module's Contract.</typeparam>
public interface IHandle<in TEvent>
{
    /// <summary>Does what follows from the event. An exception means: deliver again later.</summary>
    Task HandleEvent(TEvent message, CancellationToken ct);
}

/// <summary>A handler that takes many events of its type at once, for types that come by the thousand. It writes all their consequences in one transaction,
/// which stores all their receipts. Events of one type keep their order, but may overtake those of another type that is also handled in batches.</summary>
/// <typeparam name="TEvent">A record from another module's Contract.</typeparam>
public interface IHandleMany<in TEvent> : IHandle<TEvent>
{
    /// <summary>Does what handling the events one after the other would do. After an exception they are delivered singly.</summary>
    Task HandleEvents(IReadOnlyList<TEvent> messages, CancellationToken ct);

    Task IHandle<TEvent>.HandleEvent(TEvent message, CancellationToken ct) => HandleEvents([message], ct);
}

/// <param name="EventType">The type of event that is handled.</param>
/// <param name="HandlerType">The type of the handler.</param>
/// <param name="Many">Whether the handler takes more than one event at once.</param>
/// <param name="Deliver">Delivers events to the handler in a scope.</param>
internal sealed record Subscription(Type EventType, Type HandlerType, bool Many, Func<IServiceProvider, IEnumerable<object>, CancellationToken, Task> Deliver);

internal sealed record Preparation(Type Fact, Func<IServiceProvider, CancellationToken, Task> Run);

/// <summary>Registration of event handlers by name, in a module's Add method.</summary>
public static class EventHandlers
{
    /// <summary>An event may be delivered before the program's in-memory state reflects the action, even an action of the same program: this brings that state
    /// up to date first.</summary>
    public static IServiceCollection BeforeHandling<TEvent>(this IServiceCollection services, Func<IServiceProvider, CancellationToken, Task> catchUp) =>
        services.AddSingleton(new Preparation(typeof(TEvent), catchUp));

    /// <summary>Events of type <typeparamref name="TEvent"/> are delivered to <typeparamref name="THandler"/>.</summary>
    public static IServiceCollection AddHandler<TEvent, THandler>(this IServiceCollection services)
        where THandler : class, IHandle<TEvent>
    {
        services.AddScoped<THandler>();
        return services.AddSingleton(new Subscription(typeof(TEvent), typeof(THandler), typeof(THandler).IsAssignableTo(typeof(IHandleMany<TEvent>)), Deliver));

        static Task Deliver(IServiceProvider scope, IEnumerable<object> messages, CancellationToken ct)
        {
            var listener = scope.GetRequiredService<THandler>();
            return listener is IHandleMany<TEvent> many
                ? many.HandleEvents([.. messages.Cast<TEvent>()], ct)
                : listener.HandleEvent((TEvent)messages.Single(), ct);
        }
    }
}
