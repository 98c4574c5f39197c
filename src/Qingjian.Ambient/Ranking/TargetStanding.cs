namespace Qingjian.Ambient.Ranking;

/// <summary>How a target stands.</summary>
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

    /// <summary>Also before the year ends, once the rest of it cannot mend it.</summary>
    [Label("不能完成", Tone.Bad)]
    Missed,
}

/// <summary>One target against the year so far.</summary>
/// <param name="Expected">At the end of the year.</param>
/// <param name="Allowed">What the rest of the year may be at most: its mean, or its days that are not good.</param>
/// <param name="Say">The same in a sentence.</param>
internal sealed record TargetTrack(
    TargetStanding Standing,
    decimal? Target,
    decimal? SoFar,
    decimal? Expected = null,
    decimal? Allowed = null,
    string Say = ""
);
