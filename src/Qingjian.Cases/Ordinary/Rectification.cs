namespace Qingjian.Cases.Ordinary;

/// <summary>责令改正 (DOC15) with its own clock and re-inspection.</summary>
internal sealed record Rectification(string PaperId, string Content, DateOnly Due, DateTimeOffset IssuedAt)
{
    public DateOnly? ServedOn { get; init; }

    /// <summary>Beijing day for which the covert re-inspection is planned; never shown to the party.</summary>
    public DateOnly? PlannedOn { get; init; }
    public DateOnly? ReinspectedOn { get; init; }
    public ReinspectionFinding? Finding { get; init; }
    public string? FindingNote { get; init; }
    public string? ReinspectedByName { get; init; }
}

internal enum ReinspectionFinding
{
    Corrected,
    Continuing,
    Stopped,
    Refused,
}
