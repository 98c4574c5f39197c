namespace Qingjian.Staff.Careers.Uniforms;

internal enum UniformState
{
    [Label("应换发", Tone.Orange)]
    Due,

    [Label("即将到期", Tone.Near)]
    Soon,

    [Label("在用", Tone.Good)]
    Worn,

    [Label("已换发", Tone.Paused)]
    Replaced,
}

/// <summary>One kind of garment handed to one person on one day, with the term that the law gave it then.</summary>
internal sealed class UniformIssue
{
    public required string Id { get; init; }
    public required string PersonId { get; init; }

    /// <summary>The garment's code in the law file.</summary>
    public required string Garment { get; init; }
    public required string Name { get; init; }
    public ClimateZone Zone { get; init; }
    public int Pieces { get; init; }
    public required string Unit { get; init; }
    public required string Size { get; init; }
    public DateOnly IssuedOn { get; init; }

    /// <summary>First day on which its service life is over.</summary>
    public DateOnly DueOn { get; init; }
}
