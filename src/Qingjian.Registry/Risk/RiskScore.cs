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

/// <summary>How risky a source is, with what it is made of. It follows a change within the hour.</summary>
internal sealed class RiskScore
{
    /// <summary>Id of the source.</summary>
    public required string Id { get; init; }
    public int Points { get; set; }
    public RiskLevel Level { get; set; }
    public required IReadOnlyList<RiskPart> Parts { get; set; }

    /// <summary>Since when it has come to this.</summary>
    public DateTimeOffset Since { get; set; }
}

/// <param name="Name">Sign of risk.</param>
/// <param name="Points">What it adds.</param>
/// <param name="Why">Numbers or names of the matters.</param>
internal sealed record RiskPart(string Name, int Points, string Why);
