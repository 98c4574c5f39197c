namespace Qingjian.Platform.Operations.Health;

/// <summary>How a part of the installation is; the worse, the greater.</summary>
public enum HealthLevel
{
    /// <summary>Nothing to do.</summary>
    [Label("正常", Tone.Good)]
    Sound,

    /// <summary>It works, and somebody should look.</summary>
    [Label("需留意", Tone.Near)]
    Doubtful,

    /// <summary>Somebody has to act: when it lasts for a minute it becomes an alarm, known by the name of its part.</summary>
    [Label("需处理", Tone.Bad)]
    Faulty,
}

/// <summary>One part of the installation as its administrator reads it.</summary>
/// <param name="Name">Chinese; no two parts share it.</param>
/// <param name="State">How it is.</param>
/// <param name="Figure">What is seen at a glance, e.g. 剩余 120 GB.</param>
/// <param name="Detail">A sentence on it.</param>
public sealed record HealthPart(string Name, HealthLevel State, string Figure, string Detail)
{
    /// <summary>What to do; null while it is sound.</summary>
    public string? Advice { get; init; }

    /// <summary>The page that tells more.</summary>
    public string? Path { get; init; }

    /// <summary>How full it is, in per cent.</summary>
    public int? Percent { get; init; }

    /// <summary>It is the same for all programs that share a database.</summary>
    public bool OfHouse { get; init; }

    /// <summary>While it is faulty, data or evidence are at stake: its alarm is of the highest level.</summary>
    public bool Grave { get; init; }

    /// <summary>The same, not sound if something holds; the worst that is said of it counts.</summary>
    public HealthPart Unless(bool holds, HealthLevel state, string advice) => holds && state > State ? this with { State = state, Advice = advice } : this;

    /// <summary>A size as people read it.</summary>
    public static string Size(long bytes) => bytes >= 1L << 30 ? $"{bytes / (double)(1L << 30):0.#} GB" : $"{bytes / (double)(1 << 20):0.#} MB";
}

/// <summary>A room tells how its part of the installation is. Asked each minute, as the house: it answers quickly, and names no matter or person.</summary>
public interface IHealthSource
{
    /// <summary>Its parts.</summary>
    Task<IReadOnlyList<HealthPart>> Look(CancellationToken ct);
}
