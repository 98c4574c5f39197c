namespace Qingjian.Platform.Operations.Cluster;

/// <summary>This program, as one of those that serve the installation.</summary>
public sealed class Node(IOptions<ClusterOptions> options)
{
    /// <summary>All kinds of work.</summary>
    public const NodeRoles AnyRole = NodeRoles.Gateway | NodeRoles.Worker | NodeRoles.Web | NodeRoles.Public;

    /// <summary>Its roles as the setting names them; none for a program that serves alone.</summary>
    public IReadOnlyList<string> Roles =>
        [.. Enum.GetValues<NodeRoles>().Where(role => Clustered && HasAnyRole(role)).Select(role => $"{role}".ToLowerInvariant())];

    /// <summary>Whether other programs may serve the installation alongside this program.</summary>
    public bool Clustered => options.Value.Roles is not null;

    /// <summary>What operators and the other programs call it.</summary>
    public string Name => options.Value.Name is { Length: > 0 } name ? name : Environment.MachineName;

    /// <summary>Whether it does any of these kinds of work. A program that serves alone does all.</summary>
    public bool HasAnyRole(NodeRoles roles) => options.Value.Roles is not { } own || (own & roles) != 0;
}
