using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Events;

/// <summary>A fact waiting to be told, written in the transaction that made it true.</summary>
internal sealed class OutboxRow
{
    public long Position { get; set; }

    /// <summary>Stored name of the fact, see <see cref="StoredNameAttribute"/>.</summary>
    public required string Type { get; init; }
    public required string Content { get; init; }
    public DateTimeOffset At { get; init; }
    public DateTimeOffset? ToldAt { get; set; }
    public int Attempts { get; set; }
    public DateTimeOffset? NextAt { get; set; }

    /// <summary>Stored names of those who failed to hear it the last time, with blanks between.</summary>
    public string? Listener { get; set; }

    /// <summary>What went wrong the last time, a line for each listener; null once all have heard it.</summary>
    public string? Fault { get; set; }

    public static OutboxRow Of(object message, DateTimeOffset now)
    {
        var held = message as HeldFact;
        var told = held?.Fact ?? message;
        return new()
        {
            Type = StoredNameAttribute.Of(told.GetType()),
            Content = JsonSerializer.Serialize(told, told.GetType(), StoredJson.Options),
            At = now,
            NextAt = held?.NotBefore,
        };
    }
}

/// <summary>A fact that waits for its time.</summary>
internal sealed record HeldFact(object Fact, DateTimeOffset NotBefore);

/// <summary>Receipt of a fact by a listener: twice told is once heard.</summary>
internal sealed class InboxRow
{
    public required string Listener { get; init; }
    public required long FactId { get; init; }
    public DateTimeOffset At { get; init; }
}

/// <summary>The receipt that the listener's first commit writes.</summary>
internal sealed record Receipt(string Listener, IReadOnlyList<long> FactIds);
