namespace Qingjian.Registry.Contract;

/// <summary>A kind of event that other systems can subscribe to; register it as a singleton. Where its code is the type of a state machine, each history entry
/// of such an entity is published automatically.</summary>
/// <param name="Code">Stable code, e.g. <c>order</c>.</param>
/// <param name="Word">Chinese.</param>
/// <param name="Reads">Permission that the subscriber's key must hold.</param>
public sealed record WebhookKind(string Code, string Word, Permission Reads);

/// <summary>An event for subscribers. It carries no names or text: the subscriber reads the rest with his key.</summary>
/// <param name="Occasion">Differs between events, and is the same when an event is published twice.</param>
/// <param name="Kind">Code of a <see cref="WebhookKind"/>.</param>
/// <param name="Act">What happened, e.g. <c>accept</c>.</param>
/// <param name="Id">Id of the entity.</param>
/// <param name="Division">Where it lies.</param>
/// <param name="At">When.</param>
/// <param name="Path">Its page in the console.</param>
public sealed record WebhookEvent(string Occasion, string Kind, string Act, string Id, string Division, DateTimeOffset At, string Path)
{
    /// <summary>Code of the state or level that it has now.</summary>
    public string? State { get; init; }

    /// <summary>Code of the previous state or level.</summary>
    public string? FormerState { get; init; }

    /// <summary>The outlet that it is about.</summary>
    public string? OutletId { get; init; }
}

/// <summary>Publishes to other systems the events that are not history entries of a state machine.</summary>
public interface IWebhooks
{
    /// <summary>Queues the event for each subscription of its kind and area, in one commit. For event handlers, which run as the system user.</summary>
    Task Publish(WebhookEvent webhookEvent, CancellationToken ct) => PublishAll([webhookEvent], ct);

    /// <summary>Queues several events in the same way, in their order.</summary>
    Task PublishAll(IReadOnlyList<WebhookEvent> events, CancellationToken ct);
}
