namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>A correction to a sealed record, stored separately so that the record never changes.</summary>
[TamperEvident("inspection", nameof(InspectionId))]
internal sealed class InspectionAmendment : IDivisionScoped
{
    public required string Id { get; init; }

    [UnderSeal]
    public required string InspectionId { get; init; }
    public required string Division { get; init; }
    public int Ordinal { get; init; }
    public required string Reason { get; init; }
    public required string Text { get; init; }
    public required string By { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
    public required string Sha256 { get; init; }

    /// <summary>The correction as a paper (补正书).</summary>
    public string? PaperId { get; init; }
}
