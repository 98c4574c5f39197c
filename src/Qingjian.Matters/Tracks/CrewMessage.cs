namespace Qingjian.Matters.Tracks;

/// <summary>What passes between a crew and its office.</summary>
internal enum CrewMessageKind
{
    [Label("消息")]
    Text,

    [Label("电话")]
    Call,

    [Label("离开现场")]
    Leaving,

    [Label("顺路申请")]
    Along,
}

/// <summary>One message on a task. It is reached through its task alone.</summary>
internal sealed class CrewMessage
{
    public required string PersonId { get; init; }

    /// <summary>Made by the sender, so that a message sent twice is kept once.</summary>
    public required string Id { get; init; }
    public required string TaskId { get; init; }
    public required string PersonName { get; init; }
    public OutingSide Side { get; init; }
    public CrewMessageKind Kind { get; init; }
    public required string Text { get; init; }

    /// <summary>The task that the crew offers to do on the same trip.</summary>
    public string? OtherTaskId { get; init; }

    /// <summary>By the house's clock; before <see cref="ReceivedAt"/> where it waited for the network.</summary>
    public DateTimeOffset WrittenAt { get; init; }
    public DateTimeOffset ReceivedAt { get; init; }
}

/// <summary>What may have waited on a phone.</summary>
internal interface IWritten
{
    /// <summary>Made by the sender; sent again under it, it changes nothing.</summary>
    string Id { get; }

    /// <summary>The sender's clock when it was written; null for now.</summary>
    DateTimeOffset? WrittenAt { get; }

    /// <summary>The sender's clock when it was sent.</summary>
    DateTimeOffset? SentAt { get; }
}
