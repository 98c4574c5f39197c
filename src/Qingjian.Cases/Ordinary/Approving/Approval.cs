namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>An item as it was ticked, in the words that the law had for it then.</summary>
/// <param name="Name">Its short name.</param>
/// <param name="Text">What had to hold.</param>
/// <param name="Article">As papers cite it.</param>
/// <param name="Passed">Whether it held.</param>
/// <param name="Note">What the reviewer wrote; never empty where it did not hold.</param>
internal sealed record TickedItem(string Name, string Text, string Article, bool Passed, string Note)
{
    /// <summary>As papers print it, e.g. 符合要求。已核对铭牌.</summary>
    public string Finding() => $"{(Passed ? "符合要求" : "不符合要求")}{(Note.Length > 0 ? $"。{Note}" : "")}";
}

/// <summary>The ticks of one review, approval or refusal. Written with its act and never changed.</summary>
internal sealed class Approval : IDivisionScoped
{
    public string Id { get; init; } = NewId.Make();

    /// <summary>The case, or the penalty on the spot.</summary>
    public required string CaseId { get; init; }

    /// <summary>On whose page it shows: the side track, else the same as <see cref="CaseId"/>.</summary>
    public required string OwnerId { get; set; }
    public required string Division { get; init; }

    /// <summary>Its place among those of its case, from 1.</summary>
    public int Ordinal { get; init; }

    /// <summary>The act as in the trail.</summary>
    public required string Act { get; init; }

    /// <summary>Chinese word of the act.</summary>
    public required string Word { get; init; }

    /// <summary>Empty for a refusal that ticked nothing.</summary>
    public required IReadOnlyList<TickedItem> Items { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
}
