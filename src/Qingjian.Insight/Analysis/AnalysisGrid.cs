using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Analysis;

/// <summary>An answer as a table for an exported file.</summary>
/// <param name="Heads">Headings.</param>
/// <param name="Rows">Texts and numbers; the last is the total.</param>
/// <param name="Names">How many columns at the left name the row.</param>
internal sealed record AnalysisGrid(IReadOnlyList<string> Heads, IReadOnlyList<IReadOnlyList<object>> Rows, int Names)
{
    private const string TotalLabel = "合计",
        EmptyMark = "—";

    /// <summary>A row for each group.</summary>
    public static AnalysisGrid Of(AnalysisAnswer answer)
    {
        var columns = new List<(string Head, Func<AnalysisRow, object> Of)>();
        foreach (var (at, dimension) in answer.By.Index())
            columns.Add((dimension.Title, row => row.Members.ElementAtOrDefault(at)?.Name ?? (at == 0 ? TotalLabel : "")));
        if (columns.Count == 0)
            columns.Add(("范围", _ => TotalLabel));
        var labelColumns = columns.Count;
        foreach (var (at, measure) in answer.Measures.Index())
        {
            columns.Add(($"{measure.Title}（{measure.Unit}）", row => ToCellValue(row.Cells[at].Now)));
            if (at == 0 && answer.Rows.Any(row => row.Share is not null))
                columns.Add(("占比（%）", row => row.Share ?? (object)EmptyMark));
            if (at == 0 && answer.Rows.Any(row => row.Rank is not null))
                columns.Add(("名次", row => row.Rank ?? (object)EmptyMark));
            if (answer.Against is not { } against)
                continue;
            var measurePrefix = answer.Measures.Count > 1 ? measure.Title : "";
            columns.Add((against + measurePrefix, row => ToCellValue(row.Cells[at].Before)));
            columns.Add(($"{measurePrefix}增减（{(measure.Unit == "%" ? "百分点" : "%")}）", row => row.Cells[at].Change ?? (object)EmptyMark));
        }
        return new(
            columns.ConvertAll(column => column.Head),
            [.. answer.Rows.Append(new([], answer.Total)).Select(row => columns.ConvertAll(column => column.Of(row)))],
            labelColumns
        );
    }

    /// <summary>The first dimension down, the second across.</summary>
    public static AnalysisGrid BuildCrossTable(AnalysisAnswer answer)
    {
        var (categories, series, totals) = answer.Plot;
        return new(
            [answer.By[0].Title, .. series.Select(each => each.Name), TotalLabel],
            [
                .. categories.Select(
                    IReadOnlyList<object> (member, at) => [member.Name, .. series.Select(each => ToCellValue(each.Cells[at])), ToCellValue(totals[at])]
                ),
                [TotalLabel, .. series.Select(each => ToCellValue(each.Total)), ToCellValue(answer.Total[0].Now)],
            ],
            1
        );
    }

    private static object ToCellValue(CountedCell? cell) => cell is null ? EmptyMark : cell.Value ?? (object)"无数据";
}
