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
    public static IEnumerable<string> OfTotals(Selection selection, IReadOnlyList<AnalysisCell> total, string? against) =>
        selection.Measures.Zip(total, (measure, cell) =>
            cell.Now.Value is not { } value
                ? $"{measure.Title}没有数据。"
                : $"{measure.Title}{Amount(value, measure)}{Basis(measure, cell.Now)}{(against is null ? "" : Moved(measure, cell, against))}。"
        );

    /// <summary>Says where the first measure is highest and lowest, and where it changed most.</summary>
    /// <param name="rows">All groups of one dimension.</param>
    public static IEnumerable<string> OfGroups(Selection selection, List<AnalysisRow> rows, decimal? total, string? against)
    {
        var (measure, dimension) = (selection.Measures[0], selection.By[0]);
        var ranked = rows.Where(row => AnalysisRows.Ranked(selection, row) is not null);
        var levels = ranked.GroupBy(row => row.Cells[0].Now.Value!.Value).OrderBy(same => same.Key).ToList();
        var among = ranked.Count() < rows.Count(row => row.Cells[0].Now.Value is not null) ? "（只比较完整的）" : "";
        if (levels.Count > 1)
        {
            var (low, high) = (levels[0], levels[^1]);
            var share = AnalysisRows.AddsUp(selection) && AnalysisCell.Percent(high.Key, total) is { } part ? $"，{Each(high, "各")}占{Number(part)}%" : "";
            yield return $"按{dimension.Title}看{among}，{Names(high)}最高（{Each(high, "均为")}{Amount(high.Key, measure)}{share}），"
                + $"{Names(low)}最低（{Each(low, "均为")}{Amount(low.Key, measure)}）。";
        }
        else if (levels is [var only] && rows.Exists(row => row.Cells[0].Now.Rows > 0))
            yield return $"按{dimension.Title}看{among}，{Names(only)}{Each(only, "均")}为{Amount(only.Key, measure)}。";
        if (levels.Count > 0 && rows.FindAll(row => row.Cells[0].Now.Value is null) is { Count: > 0 } unknown)
            yield return $"{Names(unknown)}没有数据。";
        var moves = rows.Where(row => Step(row.Cells[0]) is not (null or 0)).GroupBy(row => Math.Abs(Step(row.Cells[0])!.Value));
        if (against is not null && rows.Count(row => Step(row.Cells[0]) is not null) > 1 && moves.MaxBy(same => same.Key)?.ToList() is [var most])
            yield return $"变化最大的是{most.Members[0].Name}{Moved(measure, most.Cells[0], against)}。";
        if (dimension.Several && rows.Count > 1 && measure.How is Aggregate.Count or Aggregate.Sum)
            yield return $"一条记录可以计入几个{dimension.Title}，各项相加可能大于合计。";
    }

    public static string Number(decimal value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    private static string Amount(decimal value, Measure measure) =>
        measure.Unit == "元" && Math.Abs(value) >= 10_000 ? $"{Number(value / 10_000)}万元" : Number(value) + measure.Unit;

    private static string Basis(Measure measure, CountedCell cell) =>
        measure.How is Aggregate.Count or Aggregate.Sum || cell.Rows >= FewRows ? "" : $"（仅据{cell.Rows}条记录）";

    private static decimal? Step(AnalysisCell cell) => cell.Partial ? null : cell.Now.Value - cell.Before?.Value;

    private static string Moved(Measure measure, AnalysisCell cell, string against) =>
        Step(cell) switch
        {
            null when cell.Partial => $"，数据不全，不与{against}比较",
            null => $"，{against}没有数据可比",
            0 => $"，与{against}持平",
            { } step when measure.Unit == "%" => $"，比{against}{(step > 0 ? "上升" : "下降")}{Number(Math.Abs(step))}个百分点",
            { } step => $"，比{against}{(step > 0 ? "增加" : "减少")}{Amount(Math.Abs(step), measure)}"
                + (cell.Change is { } change ? $"（{(step > 0 ? "增" : "降")}幅{Number(Math.Abs(change))}%）" : $"（{against}为0）"),
        };

    private static string Each(IEnumerable<AnalysisRow> rows, string word) => rows.Skip(1).Any() ? word : "";

    private static string Names(IEnumerable<AnalysisRow> rows)
    {
        var names = rows.Select(row => row.Members[0].Name).ToList();
        return names.Count > MaxNames ? $"{names[0]}等{names.Count}项" : string.Join('、', names);
    }
}
