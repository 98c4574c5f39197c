using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Analysis;

/// <summary>Summarises an answer in plain words. The text says more and less, never better and worse, because a measure does not define which direction is
/// better.</summary>
internal static class AnalysisWords
{
    private const int FewRows = 10,
        MaxNames = 3;

    /// <summary>A sentence for each measure as a whole.</summary>
    public static IEnumerable<string> DescribeTotals(Selection selection, IReadOnlyList<AnalysisCell> total, string? against) =>
        selection.Measures.Zip(total, (measure, cell) =>
            cell.Now.Value is not { } value
                ? $"{measure.Title}没有数据。"
                : $"{measure.Title}{FormatAmount(value, measure)}{DescribeSampleSize(measure, cell.Now)}{(against is null ? "" : DescribeChange(measure, cell, against))}。"
        );

    /// <summary>Says where the first measure is highest and lowest, and where it changed most.</summary>
    /// <param name="rows">All groups of one dimension.</param>
    public static IEnumerable<string> DescribeGroups(Selection selection, List<AnalysisRow> rows, decimal? total, string? against)
    {
        var (measure, dimension) = (selection.Measures[0], selection.By[0]);
        var ranked = rows.Where(row => AnalysisRows.GetRankValue(selection, row) is not null);
        var levels = ranked.GroupBy(row => row.Cells[0].Now.Value!.Value).OrderBy(same => same.Key).ToList();
        var completeOnlyNote = ranked.Count() < rows.Count(row => row.Cells[0].Now.Value is not null) ? "（不含数据不全的时段）" : "";
        if (levels.Count > 1)
        {
            var (low, high) = (levels[0], levels[^1]);
            var share =
                AnalysisRows.IsAdditive(selection) && AnalysisCell.Percent(high.Key, total) is { } part
                    ? $"，{WordIfSeveral(high, "各")}占{FormatNumber(part)}%"
                    : "";
            yield return $"按{dimension.Title}看{completeOnlyNote}，{JoinNames(high)}最高（{WordIfSeveral(high, "均为")}{FormatAmount(high.Key, measure)}{share}），"
                + $"{JoinNames(low)}最低（{WordIfSeveral(low, "均为")}{FormatAmount(low.Key, measure)}）。";
        }
        else if (levels is [var only] && rows.Exists(row => row.Cells[0].Now.Rows > 0))
            yield return $"按{dimension.Title}看{completeOnlyNote}，{JoinNames(only)}{WordIfSeveral(only, "均")}为{FormatAmount(only.Key, measure)}。";
        if (levels.Count > 0 && rows.FindAll(row => row.Cells[0].Now.Value is null) is { Count: > 0 } unknown)
            yield return $"{JoinNames(unknown)}没有数据。";
        var rowsByChange = rows.Where(row => GetDifference(row.Cells[0]) is not (null or 0)).GroupBy(row => Math.Abs(GetDifference(row.Cells[0])!.Value));
        if (
            against is not null
            && rows.Count(row => GetDifference(row.Cells[0]) is not null) > 1
            && rowsByChange.MaxBy(same => same.Key)?.ToList() is [var mostChanged]
        )
            yield return $"变化最大的是{mostChanged.Members[0].Name}{DescribeChange(measure, mostChanged.Cells[0], against)}。";
        if (dimension.Several && rows.Count > 1 && measure.How is Aggregate.Count or Aggregate.Sum)
            yield return $"一条记录可以计入多个{dimension.Title}，各项相加可能大于合计。";
    }

    public static string FormatNumber(decimal value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    public static string FormatAmount(decimal value, Measure measure) =>
        measure.Unit == "元" && Math.Abs(value) >= 10_000 ? $"{FormatNumber(value / 10_000)}万元" : FormatNumber(value) + measure.Unit;

    private static string DescribeSampleSize(Measure measure, CountedCell cell) =>
        measure.How is Aggregate.Count or Aggregate.Sum || cell.Rows >= FewRows ? "" : $"（仅据{cell.Rows}条记录）";

    private static decimal? GetDifference(AnalysisCell cell) => cell.Partial ? null : cell.Now.Value - cell.Before?.Value;

    private static string DescribeChange(Measure measure, AnalysisCell cell, string against) =>
        GetDifference(cell) switch
        {
            null when cell.Partial => $"，数据不全，不与{against}比较",
            null => $"，{against}没有数据可比",
            0 => $"，与{against}持平",
            { } difference when measure.Unit == "%" => $"，比{against}{(difference > 0 ? "上升" : "下降")}{FormatNumber(Math.Abs(difference))}个百分点",
            { } difference => $"，比{against}{(difference > 0 ? "增加" : "减少")}{FormatAmount(Math.Abs(difference), measure)}"
                + (cell.Change is { } change ? $"（{(difference > 0 ? "增" : "降")}幅{FormatNumber(Math.Abs(change))}%）" : $"（{against}为0）"),
        };

    private static string WordIfSeveral(IEnumerable<AnalysisRow> rows, string word) => rows.Skip(1).Any() ? word : "";

    private static string JoinNames(IEnumerable<AnalysisRow> rows)
    {
        var names = rows.Select(row => row.Members[0].Name).ToList();
        return names.Count > MaxNames ? $"{names[0]}等{names.Count}项" : string.Join('、', names);
    }
}
