namespace Qingjian.Registry.Contract;

/// <summary>The people and organisations of the caller's area, for modules that store more about them.</summary>
public interface IPersonnel
{
    /// <summary>Everybody who has not left, by name.</summary>
    Task<IReadOnlyList<Employee>> ListPresent(CancellationToken ct);

    /// <summary>One person, also after he has left; null when unknown or of another area.</summary>
    Task<Employee?> Find(string personId, CancellationToken ct);

    /// <summary>Every organisation that has not closed, by division and name.</summary>
    Task<IReadOnlyList<Employer>> ListEmployers(CancellationToken ct);

    /// <summary>Whoever has a certificate on record in the organisations of these people, in any area.</summary>
    Task<IReadOnlyList<CertificateHolder>> ListHolders(IReadOnlyCollection<string> personIds, CancellationToken ct);
}

/// <summary>Somebody with an enforcement certificate on record.</summary>
/// <param name="Id">The person.</param>
/// <param name="OrganisationId">His organisation.</param>
/// <param name="Since">First day of his earliest certificate.</param>
/// <param name="Present">He has not left, and his latest certificate has not ended.</param>
public sealed record CertificateHolder(string Id, string OrganisationId, DateOnly Since, bool Present);

/// <summary>A person of an organisation.</summary>
/// <param name="Id">Object id.</param>
/// <param name="Name">Name.</param>
/// <param name="Division">The division of his organisation.</param>
/// <param name="OrganisationId">His organisation.</param>
/// <param name="Organisation">Its short name.</param>
/// <param name="Certified">He has an enforcement certificate that is valid today. Statistics use <see cref="IOfficerRoll"/>, which considers training
/// too.</param>
/// <param name="Left">He has left.</param>
public sealed record Employee(string Id, string Name, string Division, string OrganisationId, string Organisation, bool Certified, bool Left);

/// <summary>An organisation, and the one that was registered as standing above it.</summary>
public sealed record Employer(OrganisationCard Card, string? ParentId);
