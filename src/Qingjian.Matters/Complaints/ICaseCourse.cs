namespace Qingjian.Matters.Complaints;

/// <summary>The progress of the case that a complaint led to; implemented by the cases module. Scoped to the caller.</summary>
internal interface ICaseCourse
{
    /// <summary>Null for a case that is unknown or outside the caller's scope.</summary>
    Task<CaseCourse?> FindCourse(string caseId, CancellationToken ct);

    /// <summary>The latest order that was served on a visit and is not revoked; null for none.</summary>
    Task<ServedOrder?> FindOrderOnSite(string notebookId, CancellationToken ct);
}

/// <summary>The steps of a case that the party knows of. The day of a planned re-inspection is not among them.</summary>
/// <param name="State">Chinese.</param>
/// <param name="Order">The order to correct, once it was served.</param>
/// <param name="Published">Number of the decision, while it stands on the public site.</param>
internal sealed record CaseCourse(string Id, string State, DateOnly? FiledOn, ServedOrder? Order, string? Published);

/// <param name="By">Last Beijing day to correct.</param>
/// <param name="Corrected">What the re-inspection found; null before it.</param>
internal sealed record ServedOrder(string PaperId, string Content, DateOnly ServedOn, DateOnly By, DateOnly? ReinspectedOn, bool? Corrected);
