namespace Qingjian.Judgement.AlarmConditions;

/// <summary>The state of a condition for one outlet. It is stored between runs, and the next run continues from it as if there had been no pause.</summary>
/// <param name="At">Evaluated up to this moment, in Beijing time.</param>
/// <param name="Level">Level that is raised: 0 none, then counting from the lowest.</param>
public sealed record AlarmState(DateTime At, int Level)
{
    /// <summary>For each level, since when its condition has held; null while it does not hold.</summary>
    public IReadOnlyList<DateTime?> HoldsSince { get; init; } = [];

    /// <summary>For each level, since when its condition has been false by the clearing thresholds; null while it holds or is unknown.</summary>
    public IReadOnlyList<DateTime?> GoneSince { get; init; } = [];

    /// <summary>When the lowest level was raised; null when none is.</summary>
    public DateTime? RaisedAt { get; init; }

    /// <summary>The last raising, repeat or step.</summary>
    public DateTime? LastAt { get; init; }

    /// <summary>Repeats since the last step.</summary>
    public int Repeats { get; init; }

    /// <summary>Sentence of the last raising or repeat; empty when none is raised.</summary>
    public string Say { get; init; } = "";

    /// <summary>The state of a condition that has never been evaluated.</summary>
    public static AlarmState New(DateTime at) => new(at, 0);

    /// <summary>Whether another state is equal, ignoring when it was evaluated.</summary>
    public bool IsSameAs(AlarmState other) =>
        other is not null
        && (Level, RaisedAt, LastAt, Repeats, Say) == (other.Level, other.RaisedAt, other.LastAt, other.Repeats, other.Say)
        && HoldsSince.SequenceEqual(other.HoldsSince)
        && GoneSince.SequenceEqual(other.GoneSince);

    /// <summary>The state after a gap in evaluation: all durations start again from this moment.</summary>
    public AlarmState ResumeAt(DateTime at) => at <= At ? this : this with { At = at, HoldsSince = [], GoneSince = [] };
}

/// <summary>What happened to a condition.</summary>
public enum AlarmEventKind
{
    /// <summary>触发或者升级: a step up.</summary>
    [Label("触发", Tone.Bad)]
    Raised = 1,

    /// <summary>再次报警: still raised.</summary>
    [Label("重复", Tone.Near)]
    Again = 2,

    /// <summary>降级: a step down to a lower level.</summary>
    [Label("降级", Tone.Blue)]
    Lowered = 3,

    /// <summary>解除: no level is raised any more.</summary>
    [Label("解除", Tone.Good)]
    Cleared = 4,
}

/// <summary>A step of a condition.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="At">When, by the data, Beijing clock.</param>
/// <param name="Level">The level then; 0 when cleared.</param>
/// <param name="Say">Chinese sentence with the numbers.</param>
public sealed record AlarmEvent(AlarmEventKind Kind, DateTime At, int Level, string Say);
