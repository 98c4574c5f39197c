using Qingjian.Insight.Counting;
using Qingjian.Platform.Papers;

namespace Qingjian.Insight.Analysis;

/// <summary>An answer as the table of a file.</summary>
/// <param name="Heads">Headings.</param>
/// <param name="Rows">Texts and numbers; the last is the total.</param>
/// <param name="Names">How many columns at the left name the row.</param>
internal sealed record AnalysisGrid(IReadOnlyList<string> Heads, IReadOnlyList<IReadOnlyList<object>> Rows, int Names)
{
    private const string Total = "合计",
        Nothing = "—";

    /// <summary>A row for each group.</summary>
    public static AnalysisGrid Of(AnalysisAnswer answer)
    {
        var columns = new List<(string Head, Func<AnalysisRow, object> Of)>();
        foreach (var (at, dimension) in answer.By.Index())
            columns.Add((dimension.Title, row => row.Members.ElementAtOrDefault(at)?.Name ?? (at == 0 ? Total : "")));
        if (columns.Count == 0)
            columns.Add(("范围", _ => Total));
        var names = columns.Count;
        foreach (var (at, measure) in answer.Measures.Index())
        {
            columns.Add(($"{measure.Title}（{measure.Unit}）", row => Value(row.Cells[at].Now)));
            if (at == 0 && answer.Rows.Any(row => row.Share is not null))
                columns.Add(("占比（%）", row => row.Share ?? (object)Nothing));
            if (at == 0 && answer.Rows.Any(row => row.Rank is not null))
                columns.Add(("名次", row => row.Rank ?? (object)Nothing));
            if (answer.Against is not { } against)
                continue;
            var whose = answer.Measures.Count > 1 ? measure.Title : "";
            columns.Add((against + whose, row => Value(row.Cells[at].Before)));
            columns.Add(($"{whose}增减（{(measure.Unit == "%" ? "百分点" : "%")}）", row => row.Cells[at].Change ?? (object)Nothing));
        }
        return new(
            columns.ConvertAll(column => column.Head),
            [.. answer.Rows.Append(new([], answer.Total)).Select(row => columns.ConvertAll(column => column.Of(row)))],
            names
        );
    }

    /// <summary>The first dimension down, the second across.</summary>
    public static AnalysisGrid Crossed(AnalysisAnswer answer)
    {
        var (categories, series, totals) = answer.Plot;
        return new(
            [answer.By[0].Title, .. series.Select(each => each.Name), Total],
            [
                .. categories.Select(IReadOnlyList<object> (member, at) => [member.Name, .. series.Select(each => Value(each.Cells[at])), Value(totals[at])]),
                [Total, .. series.Select(each => Value(each.Total)), Value(answer.Total[0].Now)],
            ],
            1
        );
    }

    private static object Value(CountedCell? cell) => cell is null ? Nothing : cell.Value ?? (object)"无数据";
}

/// <summary>An answer as the chart of a file. A map becomes bars.</summary>
internal static class AnalysisChart
{
    private const string Grey = "A9B2AD";
    private const int LongName = 6;
    private static readonly string[] Colours = ["1F6F5C", "2F6FB7", "B5651D", "7A5BA8", "4C8C9B", "8A8F3C", "B04A6E", "55605B"];

    /// <summary>Null where the answer is no chart, or nothing was counted.</summary>
    public static PaperChart? Of(AnalysisAnswer answer)
    {
        var (categories, series, _) = answer.Plot;
        if (answer.Shape is AnalysisShape.Pivot || !series.Any(each => each.Cells.Any(cell => cell?.Rows > 0)))
            return null;
        var timed = answer.By[0].Period;
        return new(
            $"{(answer.By.Count > 1 || series.Count(each => !each.Earlier) == 1 ? answer.Measures[0].Title : answer.Title)}（{answer.Measures[0].Unit}）",
            [.. categories.Select(member => timed ? member.Key : member.Name)],
            [.. series.Select((each, at) => new ChartSeries(each.Name, [.. each.Cells.Select(cell => cell?.Value)], each.Earlier ? Grey : Colours[at]))],
            Lines: answer.Shape is AnalysisShape.Line,
            Lying: !timed && (categories.Count > AnalysisPlots.MostSeries || categories.Any(member => member.Name.Length > LongName))
        )
        {
            Slices = answer.Shape is AnalysisShape.Pie ? Colours[..categories.Count] : null,
        };
    }
}
