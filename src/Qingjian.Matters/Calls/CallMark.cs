namespace Qingjian.Matters.Calls;

/// <summary>A moment of a call around which a clip is kept.</summary>
[TamperEvident("task", nameof(TaskId))]
internal sealed class CallMark : IVersioned
{
    public static readonly TimeSpan ClipBefore = TimeSpan.FromSeconds(30),
        ClipAfter = TimeSpan.FromSeconds(15);

    public required string Id { get; init; }
    public required string CallId { get; init; }
    public required string TaskId { get; init; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public DateTimeOffset At { get; init; }

    /// <summary>What it shows; empty until somebody says so.</summary>
    public string Note { get; set; } = "";

    /// <summary>When the clips were stored, or found to be missing.</summary>
    public DateTimeOffset? CutAt { get; set; }

    /// <summary>What is wrong with its clips, in Chinese.</summary>
    public string? Fault { get; set; }

    /// <summary>Why it is not to count as evidence. Its clips stay.</summary>
    public string? WithdrawnFor { get; set; }
    public long Version { get; set; }
}

/// <summary>A stored video of the time around a mark. A mark has several where the network broke.</summary>
[TamperEvident("task", nameof(TaskId))]
internal sealed class CallClip : IHoldsFiles
{
    public required string Id { get; init; }
    public required string MarkId { get; init; }

    [UnderSeal, SealedWith]
    public required string TaskId { get; init; }
    public required string FileId { get; init; }
    public required string Sha256 { get; init; }
    public required string Name { get; init; }
    public DateTimeOffset FromAt { get; init; }
    public DateTimeOffset ToAt { get; init; }

    IEnumerable<string> IHoldsFiles.Files() => [FileId];
}
