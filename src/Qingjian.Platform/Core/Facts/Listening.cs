namespace Qingjian.Platform.Facts;

/// <summary>
/// An event handler for one kind of fact (domain event). It runs as the system in a scope of its own. Its first commit stores a receipt, so a second delivery
/// does nothing.
/// </summary>
/// <typeparam name="TFact">A record from another module's Contract.</typeparam>
public interface IHear<in TFact>
{
    /// <summary>Does what follows from the fact. An exception means: tell again later.</summary>
    Task Hear(TFact fact, CancellationToken ct);
}

/// <summary>A handler that takes many facts of its kind at once, for kinds that come by the thousand. It writes all that follows from them in one
/// transaction, which stores all their receipts. Facts of one kind keep their order, but may pass those of another kind that is also heard this way.</summary>
/// <typeparam name="TFact">A record from another module's Contract.</typeparam>
public interface IHearMany<in TFact> : IHear<TFact>
{
    /// <summary>Does what hearing them one after the other would do. After an exception they are told singly.</summary>
    Task Hear(IReadOnlyList<TFact> facts, CancellationToken ct);

    Task IHear<TFact>.Hear(TFact fact, CancellationToken ct) => Hear([fact], ct);
}

/// <param name="Fact">What is heard.</param>
/// <param name="Listener">Who hears it.</param>
/// <param name="Many">Whether it may be told more than one fact at once.</param>
/// <param name="Tell">Tells it, in a scope.</param>
internal sealed record Subscription(Type Fact, Type Listener, bool Many, Func<IServiceProvider, IEnumerable<object>, CancellationToken, Task> Tell);

internal sealed record Preparation(Type Fact, Func<IServiceProvider, CancellationToken, Task> Run);

/// <summary>Registration of listeners by name, in a module's Add method.</summary>
public static class Listening
{
    /// <summary>A fact may be told before the memory of the program has followed the act, even its own: this brings that up to date first.</summary>
    public static IServiceCollection BeforeHearing<TFact>(this IServiceCollection services, Func<IServiceProvider, CancellationToken, Task> catchUp) =>
        services.AddSingleton(new Preparation(typeof(TFact), catchUp));

    /// <summary>Facts of type <typeparamref name="TFact"/> are told to <typeparamref name="TListener"/>.</summary>
    public static IServiceCollection Hears<TFact, TListener>(this IServiceCollection services)
        where TListener : class, IHear<TFact>
    {
        services.AddScoped<TListener>();
        return services.AddSingleton(new Subscription(typeof(TFact), typeof(TListener), typeof(TListener).IsAssignableTo(typeof(IHearMany<TFact>)), Tell));

        static Task Tell(IServiceProvider scope, IEnumerable<object> facts, CancellationToken ct)
        {
            var listener = scope.GetRequiredService<TListener>();
            return listener is IHearMany<TFact> many ? many.Hear([.. facts.Cast<TFact>()], ct) : listener.Hear((TFact)facts.Single(), ct);
        }
    }
}
