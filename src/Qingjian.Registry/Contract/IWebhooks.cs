namespace Qingjian.Registry.Contract;

/// <summary>A kind of event that other systems can subscribe to; register it as a singleton. Where its code is the type of a life, each step of such a thing
/// is told by itself.</summary>
/// <param name="Code">Stable code, e.g. <c>order</c>.</param>
/// <param name="Word">Chinese.</param>
/// <param name="Reads">Duty that the subscriber's key must hold.</param>
public sealed record WebhookKind(string Code, string Word, Permission Reads);

/// <summary>That something happened. It has no place for names or words: whoever is told reads the rest with his key.</summary>
/// <param name="Occasion">Differs between events, and is the same when one is told twice.</param>
/// <param name="Kind">Code of a <see cref="WebhookKind"/>.</param>
/// <param name="Act">What happened, e.g. <c>accept</c>.</param>
/// <param name="Id">Id of the thing.</param>
/// <param name="Division">Where it lies.</param>
/// <param name="At">When.</param>
/// <param name="Path">Its page in the console.</param>
public sealed record WebhookEvent(string Occasion, string Kind, string Act, string Id, string Division, DateTimeOffset At, string Path)
{
    /// <summary>Code of the state or level that it has now.</summary>
    public string? State { get; init; }

    /// <summary>The one before.</summary>
    public string? FormerState { get; init; }

    /// <summary>The outlet that it is about.</summary>
    public string? OutletId { get; init; }
}

/// <summary>Tells other systems of what is no step of a life.</summary>
public interface IWebhooks
{
    /// <summary>Queues the event for each subscription of its kind and area, in one commit. For listeners, which run as the house.</summary>
    Task Tell(WebhookEvent happened, CancellationToken ct) => TellAll([happened], ct);

    /// <summary>The same for several events, in their order.</summary>
    Task TellAll(IReadOnlyList<WebhookEvent> events, CancellationToken ct);
}
