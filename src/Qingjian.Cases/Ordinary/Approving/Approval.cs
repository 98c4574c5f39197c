namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>A review item as it was ticked, in the wording that the law had at the time.</summary>
/// <param name="Name">Its short name.</param>
/// <param name="Text">The requirement that had to be met.</param>
/// <param name="Article">As papers cite it.</param>
/// <param name="Passed">Whether the requirement was met.</param>
/// <param name="Note">The reviewer's note; never empty if the requirement was not met.</param>
internal sealed record TickedItem(string Name, string Text, string Article, bool Passed, string Note)
{
    /// <summary>As papers print it, e.g. 符合要求。已核对铭牌.</summary>
    public string FormatFinding() => $"{(Passed ? "符合要求" : "不符合要求")}{(Note.Length > 0 ? $"。{Note}" : "")}";
}

/// <summary>The ticks of one review, approval or refusal. Written with its action and never changed.</summary>
internal sealed class Approval : IDivisionScoped
{
    public string Id { get; init; } = NewId.Make();

    /// <summary>The case, or the penalty on the spot.</summary>
    public required string CaseId { get; init; }

    /// <summary>The entity on whose page the approval shows: the sub-procedure, else the same as <see cref="CaseId"/>.</summary>
    public required string OwnerId { get; set; }
    public required string Division { get; init; }

    /// <summary>The approval's position among the approvals of its case, starting at 1.</summary>
    public int Ordinal { get; init; }

    /// <summary>The action's name as in the audit log.</summary>
    public required string Act { get; init; }

    /// <summary>Chinese label of the action.</summary>
    public required string Word { get; init; }

    /// <summary>Empty for a refusal that ticked nothing.</summary>
    public required IReadOnlyList<TickedItem> Items { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
}
