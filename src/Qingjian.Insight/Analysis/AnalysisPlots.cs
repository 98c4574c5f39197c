using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Analysis;

/// <summary>Chooses a shape that suits an answer, and limits the data to what that shape shows well. Each truncation adds a note.</summary>
internal sealed class AnalysisPlots(Selection selection, List<string> notes)
{
    public const int MaxSeries = 8;
    private const int MaxBars = 20,
        MaxPoints = 400,
        MaxRows = 200,
        MaxColumns = 36;

    /// <param name="mapped">The groups are the parts of an area.</param>
    /// <param name="undivided">The only group is the area itself, as when one county is grouped by county.</param>
    /// <param name="whole">No group was left out.</param>
    public AnalysisShape Fit(AnalysisShape asked, IReadOnlyList<AnalysisRow> rows, bool mapped, bool undivided, bool whole)
    {
        var by = selection.By.Count;
        var slices = rows.Select(row => row.Cells[0].Now.Value).Where(value => value != 0).ToList();
        var (shape, why) = asked switch
        {
            AnalysisShape.Figure or AnalysisShape.Table => (asked, ""),
            _ when by == 0 => (AnalysisShape.Figure, "要先选一个分组"),
            _ when undivided => (AnalysisShape.Figure, $"要有几个{selection.By[0].Title}才能比较"),
            AnalysisShape.Pivot when by < 2 => (AnalysisShape.Table, "要选两个分组"),
            AnalysisShape.Line when !AnalysisRows.IsTime(selection) => (AnalysisShape.Bar, "的第一个分组要是时间"),
            AnalysisShape.Map when !mapped => (AnalysisShape.Bar, "用于只按区县看一个市，或者只按地市看一个省"),
            AnalysisShape.Pie when by > 1 || !whole || !AnalysisRows.AddsUp(selection) || slices.Count > MaxSeries || slices.Exists(value => value < 0) => (
                AnalysisShape.Bar,
                $"用于一个分组、不超过{MaxSeries}块、各块相加等于合计的指标"
            ),
            _ => (asked, ""),
        };
        if (shape != asked)
            notes.Add($"{asked.InChinese()}{why}，现改用{shape.InChinese()}。");
        return shape;
    }

    /// <summary>Builds the plot for one dimension: a series for each measure that has the same unit as the first.</summary>
    public AnalysisPlot Of(AnalysisShape shape, List<AnalysisRow> rows, string? against)
    {
        var shown = Cut(shape, shape is AnalysisShape.Pie ? rows.FindAll(row => row.Cells[0].Now.Value != 0) : rows);
        var single = shape is AnalysisShape.Pie or AnalysisShape.Map;
        var drawn = selection.Measures.Index().Where(each => each.Index == 0 || (!single && each.Item.Unit == selection.Measures[0].Unit)).ToList();
        var series = drawn.ConvertAll(each => new AnalysisSeries(each.Item.Title, [.. shown.Select(row => row.Cells[each.Index].Now)], null));
        if (against is not null && !single && series.Count == 1)
            series.Add(new(against, [.. shown.Select(row => row.Cells[0].Before)], null, Earlier: true));
        if (drawn.Count < selection.Measures.Count)
            notes.Add($"图中只画{string.Join('、', drawn.Select(each => each.Item.Title))}，其他指标见表格。");
        return Plot(shown, series);
    }

    /// <summary>Builds the plot for two dimensions: a series of the first measure for each member of the second dimension.</summary>
    public AnalysisPlot Of(AnalysisShape shape, List<AnalysisRow> rows, List<AnalysisRow> down, List<AnalysisRow> across)
    {
        var (shown, max) = (Cut(shape, down), shape is AnalysisShape.Pivot ? MaxColumns : MaxSeries);
        var timed = Periods.Has(selection.By[1].Key);
        if (across.Count > max)
            notes.Add($"{selection.By[1].Title}共{across.Count}项，这里只列{(timed ? "最近" : "最大")}的{max}项。");
        if (selection.Measures.Count > 1)
            notes.Add($"这里只列{selection.Measures[0].Title}，其他指标见表格。");
        var cells = rows.ToDictionary(row => AnalysisRows.KeyOf(row.Members), row => row.Cells[0].Now);
        var series =
            from column in timed ? across.TakeLast(max) : across.Take(max)
            let member = column.Members[0]
            select new AnalysisSeries(
                member.Name,
                [.. shown.Select(row => cells.GetValueOrDefault((row.Members[0].Key, member.Key)) ?? selection.Cells(new([row.Members[0], member], []))[0])],
                column.Cells[0].Now
            );
        return Plot(shown, [.. series]);
    }

    private static AnalysisPlot Plot(List<AnalysisRow> shown, List<AnalysisSeries> series) =>
        new(shown.ConvertAll(row => row.Members[0]), series, shown.ConvertAll(row => row.Cells[0].Now));

    private List<AnalysisRow> Cut(AnalysisShape shape, List<AnalysisRow> rows)
    {
        var timed = AnalysisRows.IsTime(selection);
        var max =
            timed ? MaxPoints
            : shape is AnalysisShape.Bar ? MaxBars
            : MaxRows;
        if (rows.Count > max)
            notes.Add($"{selection.By[0].Title}共{rows.Count}项，这里只列{(timed ? "最近" : "最大")}的{max}项。");
        return [.. timed ? rows.TakeLast(max) : rows.Take(max)];
    }
}
