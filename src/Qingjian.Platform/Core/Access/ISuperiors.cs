namespace Qingjian.Platform.Core.Access;

/// <summary>What applies to the whole installation belongs to whoever has the widest area. Implemented by the module that stores the posts.</summary>
public interface ISuperiors
{
    /// <summary>Whether an account in use holds this role today for an area that is wider than the caller's and contains it.</summary>
    Task<bool> HasHolder(Role role, CancellationToken ct);
}
