namespace Qingjian.Registry.Contract;

/// <summary>Who holds a post today and can sign in, whatever the caller's area.</summary>
public interface IPostHolders
{
    /// <summary>By id of everybody who holds a permission: the division code of that post.</summary>
    Task<IReadOnlyDictionary<string, string>> ListHolders(Permission permission, CancellationToken ct);

    /// <summary>Ids of everybody who holds a permission in a post whose area contains a division.</summary>
    Task<IReadOnlySet<string>> ListHoldersIn(Permission permission, string division, CancellationToken ct);

    /// <summary>Names of everybody who holds a permission, the longest in his post first.</summary>
    Task<IReadOnlyList<string>> ListHolderNames(Permission permission, CancellationToken ct);

    /// <summary>Ids of the organisations in which somebody holds a permission. An inbox entry addressed to any other organisation reaches nobody.</summary>
    Task<IReadOnlySet<string>> ListStaffedUnits(Permission permission, CancellationToken ct);

    /// <summary>The person to whom each joined account belongs now, by the id under which it acted before.</summary>
    Task<IReadOnlyDictionary<string, (string PersonId, string Name)>> ListJoinedAccounts(CancellationToken ct);

    /// <summary>Who holds a post of a role today or from a later day on, by name.</summary>
    Task<IReadOnlyList<PostHolder>> ListRoleHolders(Role role, CancellationToken ct);

    /// <summary>Builds the caller for the holder of a post, for work done in his name; null when he can no longer work in that post.</summary>
    Task<Caller?> FindCaller(string postId, CancellationToken ct);
}

/// <summary>A person in a post.</summary>
/// <param name="PersonId">His id.</param>
/// <param name="Name">His name.</param>
/// <param name="Unit">Name of the organisation of the post.</param>
/// <param name="Division">Division code of its area.</param>
public sealed record PostHolder(string PersonId, string Name, string Unit, string Division);
