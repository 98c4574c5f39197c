namespace Qingjian.Platform.Operations.Cluster;

/// <summary>The place of this program among those that serve one house (configuration section <c>Cluster</c>).</summary>
public sealed class ClusterOptions
{
    /// <summary>What it does, with commas between: <c>gateway,worker</c>. Null: it serves the house alone and does everything.</summary>
    public NodeRoles? Roles { get; set; }

    /// <summary>What operators and the other programs call it; null for the name of its machine. No two of a house bear the same.</summary>
    public string? Name { get; set; }
}

/// <summary>The kinds of work that can be given to programs of their own.</summary>
[Flags]
public enum NodeRoles
{
    /// <summary>Takes packets, answers them and talks to loggers.</summary>
    Gateway = 1,

    /// <summary>Reads and judges packets, tells facts, writes the evidence log, sends messages and runs recurring work.</summary>
    Worker = 2,

    /// <summary>Serves the console, the field app and the interface.</summary>
    Web = 4,

    /// <summary>Serves the public site.</summary>
    Public = 8,
}
