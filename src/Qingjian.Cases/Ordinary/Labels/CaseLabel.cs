namespace Qingjian.Cases.Ordinary.Labels;

/// <summary>案件标签: a saved condition. Cases carry its label while they meet it. Labels can also be set by hand.</summary>
internal sealed class CaseLabel : IInstallationWide, IVersioned
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public required CaseRule Rule { get; set; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public long Version { get; set; }
}

/// <summary>The filters of the case list, as they appear in its URL.</summary>
/// <param name="Late">Only cases with an overdue statutory deadline.</param>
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

/// <summary>The assignment of a label to a case.</summary>
internal sealed class CaseLabelled
{
    public required string Id { get; init; }
    public required string CaseId { get; init; }
    public required string Name { get; init; }

    /// <summary>The condition that assigned the label; null if somebody set it by hand.</summary>
    public string? LabelId { get; init; }
    public DateTimeOffset At { get; init; }
}
