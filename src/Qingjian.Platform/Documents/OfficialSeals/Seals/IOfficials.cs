using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>What official seals need from the project that stores organisations and accounts.</summary>
public interface IOfficials
{
    /// <summary>Every organisation in whose name papers may go out, in all areas.</summary>
    Task<IReadOnlyList<Agency>> ListAgencies(CancellationToken ct);

    /// <summary>The posts of the bureau's own staff who read papers, as far as somebody can sign in to them today.</summary>
    Task<IReadOnlyList<Caller>> ListPosts(CancellationToken ct);

    /// <summary>Whether somebody who reads supervision orders can sign in today for an organisation, or for exactly its division.</summary>
    Task<bool> HasStaff(string organisationId, CancellationToken ct);

    /// <summary>Whether somebody can sign in for an enterprise today.</summary>
    Task<bool> HasAccount(string enterpriseId, CancellationToken ct);
}
