namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>A further visit for a case.</summary>
/// <param name="TaskId">Its task.</param>
/// <param name="TaskNumber">Number of the task.</param>
/// <param name="Purpose">What for.</param>
/// <param name="Matter">What is to be looked at.</param>
/// <param name="AskedOn">Beijing day.</param>
internal sealed record CaseVisit(string TaskId, string TaskNumber, VisitPurpose Purpose, string Matter, DateOnly AskedOn)
{
    /// <summary>The sealed record; null until the officers are back.</summary>
    public string? InspectionId { get; init; }

    /// <summary>Whether the officers found a violation; null until they are back.</summary>
    public bool? Found { get; init; }
}

internal enum VisitPurpose
{
    [Label("补充调查")]
    Supplement,

    [Label("复查改正情况")]
    Reinspection,
}
