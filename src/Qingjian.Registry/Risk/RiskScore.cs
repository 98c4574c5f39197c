namespace Qingjian.Registry.Risk;

/// <summary>风险等级, with the colours of the four-level control of risks.</summary>
internal enum RiskLevel
{
    [Label("高风险（红）", Tone.Bad)]
    High,

    [Label("较高风险（橙）", Tone.Orange)]
    Raised,

    [Label("一般风险（黄）", Tone.Near)]
    Moderate,

    [Label("低风险（蓝）", Tone.Blue)]
    Low,
}

/// <summary>The risk score of a source, with its parts. It is updated within an hour of a change.</summary>
internal sealed class RiskScore
{
    /// <summary>Id of the source.</summary>
    public required string Id { get; init; }
    public int Points { get; set; }
    public RiskLevel Level { get; set; }
    public required IReadOnlyList<RiskPart> Parts { get; set; }

    /// <summary>When the score last changed.</summary>
    public DateTimeOffset Since { get; set; }
}

/// <param name="Name">Sign of risk.</param>
/// <param name="Points">The points that this sign adds.</param>
/// <param name="Why">Numbers or names of the matters.</param>
internal sealed record RiskPart(string Name, int Points, string Why);
