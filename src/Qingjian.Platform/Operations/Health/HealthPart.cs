namespace Qingjian.Platform.Operations.Health;

/// <summary>The health of a part of the installation; a greater value is worse.</summary>
public enum HealthLevel
{
    /// <summary>Nothing to do.</summary>
    [Label("正常", Tone.Good)]
    Sound,

    /// <summary>It works, and somebody should look.</summary>
    [Label("需留意", Tone.Near)]
    Doubtful,

    /// <summary>Somebody has to act. If this lasts for a minute it becomes an alarm, identified by the name of its part.</summary>
    [Label("需处理", Tone.Bad)]
    Faulty,
}

/// <summary>One part of the installation as its administrator reads it.</summary>
/// <param name="Name">Chinese; no two parts share it.</param>
/// <param name="State">Its health level.</param>
/// <param name="Figure">What is seen at a glance, e.g. 剩余 120 GB.</param>
/// <param name="Detail">A sentence on it.</param>
public sealed record HealthPart(string Name, HealthLevel State, string Figure, string Detail)
{
    /// <summary>What to do; null while it is sound.</summary>
    public string? Advice { get; init; }

    /// <summary>The page with more details.</summary>
    public string? Path { get; init; }

    /// <summary>How full it is, in per cent.</summary>
    public int? Percent { get; init; }

    /// <summary>Whether the part is installation-wide: the same for all programs that share a database.</summary>
    public bool OfHouse { get; init; }

    /// <summary>Whether a fault puts data or evidence at risk, so that its alarm has the highest level.</summary>
    public bool Grave { get; init; }

    /// <summary>Returns the part with the given state and advice if the condition holds; the worst state applied wins.</summary>
    public HealthPart WorsenIf(bool condition, HealthLevel state, string advice) =>
        condition && state > State ? this with { State = state, Advice = advice } : this;

    /// <summary>Formats a size for users.</summary>
    public static string FormatSize(long bytes) => bytes >= 1L << 30 ? $"{bytes / (double)(1L << 30):0.#} GB" : $"{bytes / (double)(1 << 20):0.#} MB";
}

/// <summary>A module reports the health of its part of the installation. Called each minute as the system user: it answers quickly, and names no matter or
/// person.</summary>
public interface IHealthSource
{
    /// <summary>Checks the module's parts and returns their health.</summary>
    Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct);
}
