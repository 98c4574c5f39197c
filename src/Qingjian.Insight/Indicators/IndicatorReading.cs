using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Indicators;

internal enum IndicatorStanding
{
    [Label("已达标", Tone.Good)]
    Met,

    /// <summary>A sum that is short of its target, and will reach it at the present pace.</summary>
    [Label("进度正常", Tone.Blue)]
    OnCourse,

    /// <summary>Met today, and not at the end of the year unless somebody acts.</summary>
    [Label("年底有风险", Tone.Near)]
    AtRisk,

    [Label("未达标", Tone.Bad)]
    Short,

    [Label("无数据", Tone.Paused)]
    Unknown,

    /// <summary>A count that is short of its target, and whose days are not all on record.</summary>
    [Label("数据不全", Tone.Paused)]
    Incomplete,
}

/// <summary>One indicator as it stands.</summary>
/// <param name="Definition">What is counted; or why nothing is.</param>
/// <param name="Days">Which days are counted, in words.</param>
/// <param name="Reached">The baseline value before the plan, as the plan states it.</param>
internal sealed record IndicatorReading(string Code, string Name, decimal Target, string Unit, bool Binding, string Definition, string Days, string? Reached)
{
    /// <summary>Null where it cannot be counted.</summary>
    public CountedCell? Cell { get; init; }

    /// <summary>The expected value at the end of the year; null for a past year, or if there is no basis for a forecast.</summary>
    public decimal? Forecast { get; init; }

    /// <summary>How the forecast is calculated, in words.</summary>
    public string? ForecastBy { get; init; }
    public IndicatorStanding Standing { get; init; } = IndicatorStanding.Unknown;
    public IReadOnlyList<CountedGroup> Counties { get; init; } = [];
}
