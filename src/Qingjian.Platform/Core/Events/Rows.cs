using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Events;

/// <summary>An event waiting to be delivered, written in the transaction that caused it.</summary>
internal sealed class OutboxRow
{
    public long Position { get; set; }

    /// <summary>Stored name of the event, see <see cref="StoredNameAttribute"/>.</summary>
    public required string Type { get; init; }
    public required string Content { get; init; }
    public DateTimeOffset At { get; init; }
    public DateTimeOffset? ToldAt { get; set; }
    public int Attempts { get; set; }
    public DateTimeOffset? NextAt { get; set; }

    /// <summary>The stored names of the handlers that failed the last time, separated by blanks.</summary>
    public string? Listener { get; set; }

    /// <summary>What went wrong the last time, a line for each handler; null once all have handled the event.</summary>
    public string? Fault { get; set; }

    public static OutboxRow Of(object message, DateTimeOffset now)
    {
        var held = message as HeldFact;
        var fact = held?.Fact ?? message;
        return new()
        {
            Type = StoredNameAttribute.Of(fact.GetType()),
            Content = JsonSerializer.Serialize(fact, fact.GetType(), StoredJson.Options),
            At = now,
            NextAt = held?.NotBefore,
        };
    }
}

/// <summary>An event that waits for its delivery time.</summary>
internal sealed record HeldFact(object Fact, DateTimeOffset NotBefore);

/// <summary>A handler's receipt for an event: an event delivered twice is handled once.</summary>
internal sealed class InboxRow
{
    public required string Listener { get; init; }
    public required long FactId { get; init; }
    public DateTimeOffset At { get; init; }
}

/// <summary>The receipt that the event handler's first commit writes.</summary>
internal sealed record Receipt(string Listener, IReadOnlyList<long> FactIds);
