using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Analysis;

/// <summary>The period to compare with.</summary>
internal enum AnalysisCompare
{
    [Label("不比较")]
    None,

    [Label("上期")]
    Before,

    [Label("去年同期")]
    YearBefore,
}

/// <summary>How an answer is shown.</summary>
internal enum AnalysisShape
{
    [Label("数字")]
    Figure,

    [Label("表格")]
    Table,

    [Label("柱状图")]
    Bar,

    [Label("折线图")]
    Line,

    [Label("饼图")]
    Pie,

    [Label("交叉表")]
    Pivot,

    [Label("地图")]
    Map,

    [Label("名单")]
    Names,
}

/// <summary>A question to a dataset. It names no area, because the caller's area applies.</summary>
/// <param name="Measures">This, <paramref name="By"/> and <paramref name="Where"/> have the same format as in a <see cref="CountQuestion"/>.</param>
/// <param name="From">With <paramref name="To"/> the days of <see cref="AnalysisPeriod.Days"/>.</param>
/// <param name="Top">How many of the largest groups to show; 0 for all.</param>
internal sealed record AnalysisQuestion(
    string Dataset,
    string Measures,
    string By,
    string Where,
    AnalysisPeriod Period,
    DateOnly? From,
    DateOnly? To,
    AnalysisCompare Compare,
    bool Share,
    bool Rank,
    int Top,
    AnalysisShape Shape
)
{
    private const int MaxMeasures = 6;
    private const int MaxTotalLength = 4_000;

    /// <summary>Checks the question, independently of its dataset.</summary>
    public Refusal? Validate() =>
        CountQuestion.SplitList(Measures, ',').Length > MaxMeasures ? Refusal.Of("analysis-measures", $"一次最多选{MaxMeasures}个指标，请去掉多余的。")
        : Dataset.Length + Measures.Length + By.Length + Where.Length > MaxTotalLength ? Refusal.Of("analysis-long", "条件过多，请减少条件。")
        : new CountQuestion(Where: Where).ParseConditions().Any(each => Periods.IsPeriod(each.Dimension))
            ? Refusal.Of("analysis-time", "时间不能作为条件，请在“时段”中选择。")
        : Top < 0 || !Enum.IsDefined(Period) || !Enum.IsDefined(Compare) || !Enum.IsDefined(Shape)
            ? Refusal.Of("analysis-choice", "时段、比较、名次或图形的选择不正确，请重新选择。")
        : null;
}

/// <summary>A question as it appears in a URL's query string.</summary>
/// <param name="Division">Division code; the caller's own area where none is asked.</param>
/// <param name="Segment">A label of sources: only records of sources with this label are counted.</param>
internal sealed record AnalysisAddress(
    string? Dataset = null,
    string? Measures = null,
    string? By = null,
    string? Where = null,
    EnumParameter<AnalysisPeriod>? Period = null,
    DateOnly? From = null,
    DateOnly? To = null,
    EnumParameter<AnalysisCompare>? Compare = null,
    bool Share = false,
    bool Rank = false,
    int Top = 0,
    EnumParameter<AnalysisShape>? Shape = null,
    string? Division = null,
    string? Segment = null
)
{
    public AnalysisQuestion ToQuestion() =>
        new(
            Dataset ?? "",
            Measures ?? "",
            By ?? "",
            Where ?? "",
            Period?.Value ?? AnalysisPeriod.ThisYear,
            From,
            To,
            Compare?.Value ?? AnalysisCompare.None,
            Share,
            Rank,
            Top,
            Shape?.Value ?? AnalysisShape.Table
        );
}
