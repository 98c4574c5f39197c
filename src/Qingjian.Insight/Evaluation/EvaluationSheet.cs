using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Evaluation;

/// <summary>All figures of one area and period. A concluded evaluation stores the sheet unchanged, definitions included.</summary>
/// <param name="Before">The period that the gauges are compared with.</param>
/// <param name="AsOf">When it was counted.</param>
/// <param name="Reference">The bureau whose case sources are shown for comparison; empty if the area has no reference.</param>
/// <param name="Rules">The law files that it was counted by.</param>
/// <param name="Incomplete">The note on a period that is not wholly on record.</param>
internal sealed record EvaluationSheet(
    string Area,
    Extent Extent,
    Extent Before,
    DateTimeOffset AsOf,
    IReadOnlyList<Gauge> Gauges,
    IReadOnlyList<Breakdown> Breakdowns,
    string Reference,
    IReadOnlyList<SourceLevel> Sources,
    IReadOnlyList<RuleUsed> Rules,
    string? Incomplete = null
);

/// <summary>One measure of the whole area.</summary>
/// <param name="Better">1 where more is better, -1 where less is, else 0.</param>
/// <param name="Working">The formula with its numbers.</param>
/// <param name="Known">Says which days of the period are on record; null where all are.</param>
/// <param name="Partial">Too few days are on record for a comparison with the previous period.</param>
internal sealed record Gauge(
    string Group,
    MeasureHead Head,
    int Better,
    CountedCell Now,
    CountedCell Before,
    string Working,
    string? Known = null,
    bool Partial = false
)
{
    /// <summary>Appends to a text a note on which days the value is based on.</summary>
    public string AppendCoverage(string words) => Known is null || Now.Value is null ? words : $"{words}（{Known}{(Partial ? "，不与上期比较" : "")}）";

    public static string FormatNumber(decimal? value) => value?.ToString("0.##", CultureInfo.InvariantCulture) ?? "无数据";

    public static string DescribeFormula(MeasureHead head, CountedCell cell) =>
        cell.Value is null
            ? "没有可计算的记录"
            : head.How switch
            {
                Aggregate.Count => $"{cell.Rows}条记录",
                Aggregate.Sum => $"{cell.Rows}条记录之和",
                Aggregate.Median => $"{cell.Rows}条记录的中位数",
                Aggregate.NinthDecile => $"{cell.Rows}条记录的第90百分位数",
                Aggregate.Mean => $"{FormatNumber(cell.Part)} ÷ {FormatNumber(cell.Whole)}",
                _ => $"{FormatNumber(cell.Part)} ÷ {FormatNumber(cell.Whole)} × 100",
            };
}

/// <summary>Some measures by one dimension.</summary>
/// <param name="Heading">The heading of the column that names the lines.</param>
internal sealed record Breakdown(
    string Key,
    string Title,
    string Heading,
    IReadOnlyList<MeasureHead> Columns,
    IReadOnlyList<BreakdownLine> Lines,
    IReadOnlyList<CountedCell> Total
);

/// <param name="Cells">One for each column.</param>
/// <param name="About">Shown below the name: the organisation of an officer.</param>
/// <param name="Warning">Why the line is flagged; null if it is not.</param>
internal sealed record BreakdownLine(string Key, string Name, IReadOnlyList<CountedCell> Cells, string? About = null, string? Warning = null);

/// <summary>Where the cases of one level came from.</summary>
internal sealed record SourceLevel(string Name, CountedCell Cases, IReadOnlyList<SourceShare> Shares);

/// <param name="Percent">The source's share of the level's cases; null if the level has none.</param>
/// <param name="Reference">The corresponding share at the reference bureau; null if there is no reference.</param>
internal sealed record SourceShare(string Name, CountedCell Cases, decimal? Percent, decimal? Reference);

internal sealed record RuleUsed(string Title, DateOnly From, string Sha256);
