namespace Qingjian.Platform.Operations.Cluster;

/// <summary>The place of this program among those that serve one installation (configuration section <c>Cluster</c>).</summary>
public sealed class ClusterOptions
{
    /// <summary>The program's roles, separated by commas: <c>gateway,worker</c>. Null: it serves the installation alone and does everything.</summary>
    public NodeRoles? Roles { get; set; }

    /// <summary>What operators and the other programs call this program; null for the name of its machine. Unique within an installation.</summary>
    public string? Name { get; set; }
}

/// <summary>The kinds of work that can be given to programs of their own.</summary>
[Flags]
public enum NodeRoles
{
    /// <summary>Takes packets, answers them and talks to loggers.</summary>
    Gateway = 1,

    /// <summary>Reads and judges packets, publishes events, writes the evidence log, sends messages and runs recurring work.</summary>
    Worker = 2,

    /// <summary>Serves the console, the field app and the interface.</summary>
    Web = 4,

    /// <summary>Serves the public site.</summary>
    Public = 8,
}
