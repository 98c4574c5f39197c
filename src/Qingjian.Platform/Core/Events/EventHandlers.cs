namespace Qingjian.Platform.Core.Events;

/// <summary>
/// An event handler for one kind of fact (domain event). It runs as the system in a scope of its own. Its first commit stores a receipt, so a second delivery
/// does nothing.
/// </summary>
/// <typeparam name="TEvent">A record from another module's Contract.</typeparam>
public interface IHandle<in TEvent>
{
    /// <summary>Does what follows from the fact. An exception means: tell again later.</summary>
    Task HandleEvent(TEvent message, CancellationToken ct);
}

/// <summary>A handler that takes many facts of its kind at once, for kinds that come by the thousand. It writes all that follows from them in one
/// transaction, which stores all their receipts. Facts of one kind keep their order, but may pass those of another kind that is also heard this way.</summary>
/// <typeparam name="TEvent">A record from another module's Contract.</typeparam>
public interface IHandleMany<in TEvent> : IHandle<TEvent>
{
    /// <summary>Does what hearing them one after the other would do. After an exception they are told singly.</summary>
    Task HandleEvents(IReadOnlyList<TEvent> messages, CancellationToken ct);

    Task IHandle<TEvent>.HandleEvent(TEvent message, CancellationToken ct) => HandleEvents([message], ct);
}

/// <param name="EventType">What is heard.</param>
/// <param name="HandlerType">Who hears it.</param>
/// <param name="Many">Whether it may be told more than one fact at once.</param>
/// <param name="Deliver">Tells it, in a scope.</param>
internal sealed record Subscription(Type EventType, Type HandlerType, bool Many, Func<IServiceProvider, IEnumerable<object>, CancellationToken, Task> Deliver);

internal sealed record Preparation(Type Fact, Func<IServiceProvider, CancellationToken, Task> Run);

/// <summary>Registration of listeners by name, in a module's Add method.</summary>
public static class EventHandlers
{
    /// <summary>A fact may be told before the memory of the program has followed the act, even its own: this brings that up to date first.</summary>
    public static IServiceCollection BeforeHandling<TEvent>(this IServiceCollection services, Func<IServiceProvider, CancellationToken, Task> catchUp) =>
        services.AddSingleton(new Preparation(typeof(TEvent), catchUp));

    /// <summary>Facts of type <typeparamref name="TEvent"/> are told to <typeparamref name="THandler"/>.</summary>
    public static IServiceCollection AddHandler<TEvent, THandler>(this IServiceCollection services)
        where THandler : class, IHandle<TEvent>
    {
        services.AddScoped<THandler>();
        return services.AddSingleton(new Subscription(typeof(TEvent), typeof(THandler), typeof(THandler).IsAssignableTo(typeof(IHandleMany<TEvent>)), Tell));

        static Task Tell(IServiceProvider scope, IEnumerable<object> messages, CancellationToken ct)
        {
            var listener = scope.GetRequiredService<THandler>();
            return listener is IHandleMany<TEvent> many ? many.HandleEvents([.. messages.Cast<TEvent>()], ct) : listener.HandleEvent((TEvent)messages.Single(), ct);
        }
    }
}
