namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>The agency in whose name papers are issued.</summary>
/// <param name="Id">Id of the organisation.</param>
/// <param name="Name">Full name, e.g. 演示市生态环境局.</param>
/// <param name="ShortName">Short name.</param>
/// <param name="Division">Division code.</param>
/// <param name="DocumentPrefix">Beginning of document numbers, e.g. 演环.</param>
/// <param name="Address">Address.</param>
/// <param name="Phone">Public telephone.</param>
public sealed record Agency(string Id, string Name, string ShortName, string Division, string DocumentPrefix, string Address, string Phone)
{
    /// <summary>Government that decides on applications for review (复议机关), e.g. 演示市人民政府; null when not registered.</summary>
    public string? ReviewBody { get; init; }

    /// <summary>Court for suits against it and for enforcement; null when not registered.</summary>
    public string? Court { get; init; }

    /// <summary>Bank that takes its fines; null when not registered.</summary>
    public string? Bank { get; init; }
}

/// <summary>Finds the agency in whose name the papers of a place are issued.</summary>
public interface IAgencies
{
    /// <summary>The bureau that covers a division; null when there is none.</summary>
    Task<Agency?> FindForDivision(string division, CancellationToken ct);
}
