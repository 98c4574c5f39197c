namespace Qingjian.Cases.Ordinary.Labels;

/// <summary>案件标签: a saved condition that cases bear as a label while they meet it. Beside these stand the labels that people set by hand.</summary>
internal sealed class CaseLabel : IInstallationWide, IVersioned
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public required CaseRule Rule { get; set; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public long Version { get; set; }
}

/// <summary>The filters of the list of cases, as its address holds them.</summary>
/// <param name="Late">Only with a time of the law that is over.</param>
/// <param name="Label">Labels of cases, with commas between.</param>
/// <param name="Segment">Label of sources.</param>
internal sealed record CaseRule(
    string? Q = null,
    string? Division = null,
    string? State = null,
    bool Late = false,
    string? Label = null,
    string? Segment = null
);

/// <summary>A case that bears a label.</summary>
internal sealed class CaseLabelled
{
    public required string Id { get; init; }
    public required string CaseId { get; init; }
    public required string Name { get; init; }

    /// <summary>The condition that put it there; null when somebody set it by hand.</summary>
    public string? LabelId { get; init; }
    public DateTimeOffset At { get; init; }
}
