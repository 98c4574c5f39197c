using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Insight.Analysis;

/// <summary>Converts an answer to a chart for an exported file. A map becomes a bar chart.</summary>
internal static class AnalysisChart
{
    private const string Grey = "A9B2AD";
    private const int LongNameLength = 6;
    private static readonly string[] Colours = ["1F6F5C", "2F6FB7", "B5651D", "7A5BA8", "4C8C9B", "8A8F3C", "B04A6E", "55605B"];

    /// <summary>Null where the answer is no chart, or nothing was counted.</summary>
    public static PaperChart? Of(AnalysisAnswer answer)
    {
        var (categories, series, _) = answer.Plot;
        if (answer.Shape is AnalysisShape.Pivot || !series.Any(each => each.Cells.Any(cell => cell?.Rows > 0)))
            return null;
        var isTimeAxis = answer.By[0].Period;
        // Within one year, the periods need not name it.
        var yearPrefix = answer.From?.Year == answer.To?.Year && answer.By[0].Key != "year" ? $"{answer.To?.Year}年" : "";
        return new(
            $"{(answer.By.Count > 1 || series.Count(each => !each.Earlier) == 1 ? answer.Measures[0].Title : answer.Title)}（{answer.Measures[0].Unit}）",
            [
                .. categories.Select(member =>
                    isTimeAxis && member.Name.StartsWith(yearPrefix, StringComparison.Ordinal) ? member.Name[yearPrefix.Length..] : member.Name
                ),
            ],
            [.. series.Select((each, at) => new ChartSeries(each.Name, [.. each.Cells.Select(cell => cell?.Value)], each.Earlier ? Grey : Colours[at]))],
            Lines: answer.Shape is AnalysisShape.Line,
            Lying: !isTimeAxis && (categories.Count > AnalysisPlots.MaxSeries || categories.Any(member => member.Name.Length > LongNameLength))
        )
        {
            Slices = answer.Shape is AnalysisShape.Pie ? Colours[..categories.Count] : null,
        };
    }
}
