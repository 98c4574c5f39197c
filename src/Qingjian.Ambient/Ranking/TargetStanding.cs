namespace Qingjian.Ambient.Ranking;

/// <summary>The progress towards a target.</summary>
internal enum TargetStanding
{
    [Label("未设目标")]
    NoTarget,

    [Label("数据不足", Tone.Paused)]
    TooFew,

    [Label("达到进度", Tone.Accent)]
    OnTrack,

    [Label("落后预警", Tone.Orange)]
    Behind,

    [Label("已完成", Tone.Good)]
    Met,

    /// <summary>Also used before the year ends, once the remaining days can no longer meet the target.</summary>
    [Label("不能完成", Tone.Bad)]
    Missed,
}

/// <summary>One target against the year so far.</summary>
/// <param name="Expected">The projected value at the end of the year.</param>
/// <param name="Allowed">The most that the rest of the year may have: its mean concentration, or its number of days that are not good.</param>
/// <param name="Say">These figures as a sentence.</param>
internal sealed record TargetTrack(
    TargetStanding Standing,
    decimal? Target,
    decimal? SoFar,
    decimal? Expected = null,
    decimal? Allowed = null,
    string Say = ""
);
