namespace Qingjian.Registry.Contract;

/// <summary>Police and procuratorates, as the posts of their people name them.</summary>
public interface IOutsideBodies
{
    /// <summary>The body whose people hold a role for exactly this division; null where there is none, or more than one.</summary>
    Task<string?> FindName(Role role, string division, CancellationToken ct);
}
