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
    /// <param name="hasAllGroups">No group was left out.</param>
    public AnalysisShape ChooseShape(AnalysisShape requested, IReadOnlyList<AnalysisRow> rows, bool mapped, bool undivided, bool hasAllGroups)
    {
        var dimensionCount = selection.By.Count;
        var slices = rows.Select(row => row.Cells[0].Now.Value).Where(value => value != 0).ToList();
        var (shape, why) = requested switch
        {
            AnalysisShape.Figure or AnalysisShape.Table or AnalysisShape.Names => (requested, ""),
            _ when dimensionCount == 0 => (AnalysisShape.Figure, "须先选择一个分组"),
            _ when undivided => (AnalysisShape.Figure, $"须有多个{selection.By[0].Title}才能比较"),
            AnalysisShape.Pivot when dimensionCount < 2 => (AnalysisShape.Table, "须选择两个分组"),
            AnalysisShape.Line when !AnalysisRows.IsGroupedByTime(selection) => (AnalysisShape.Bar, "的第一个分组须为时间"),
            AnalysisShape.Map when !mapped => (AnalysisShape.Bar, "仅用于按区县查看一个市，或按地市查看一个省"),
            AnalysisShape.Pie
                when dimensionCount > 1
                    || !hasAllGroups
                    || !AnalysisRows.IsAdditive(selection)
                    || slices.Count > MaxSeries
                    || slices.Exists(value => value < 0) => (AnalysisShape.Bar, $"用于一个分组、不超过{MaxSeries}块、各块相加等于合计的指标"),
            _ => (requested, ""),
        };
        if (shape != requested)
            notes.Add($"{requested.InChinese()}{why}，现改用{shape.InChinese()}。");
        return shape;
    }

    /// <summary>Builds the plot for one dimension: a series for each measure that has the same unit as the first.</summary>
    public AnalysisPlot BuildPlot(AnalysisShape shape, List<AnalysisRow> rows, string? comparisonName)
    {
        var shownRows = LimitRows(shape, shape is AnalysisShape.Pie ? rows.FindAll(row => row.Cells[0].Now.Value != 0) : rows);
        var singleSeries = shape is AnalysisShape.Pie or AnalysisShape.Map;
        var drawnMeasures = selection
            .Measures.Index()
            .Where(each => each.Index == 0 || (!singleSeries && each.Item.Unit == selection.Measures[0].Unit))
            .ToList();
        var series = drawnMeasures.ConvertAll(each => new AnalysisSeries(
            each.Item.Title,
            [.. shownRows.Select(row => row.Cells[each.Index].Now)],
            Total: null
        ));
        if (comparisonName is not null && !singleSeries && series.Count == 1)
            series.Add(new(comparisonName, [.. shownRows.Select(row => row.Cells[0].Before)], Total: null, Earlier: true));
        if (drawnMeasures.Count < selection.Measures.Count)
            notes.Add($"图中仅显示{string.Join('、', drawnMeasures.Select(each => each.Item.Title))}，其他指标见表格。");
        return CreatePlot(shownRows, series);
    }

    /// <summary>Builds the plot for two dimensions: a series of the first measure for each member of the second dimension.</summary>
    public AnalysisPlot BuildPlot(AnalysisShape shape, List<AnalysisRow> rows, List<AnalysisRow> down, List<AnalysisRow> across)
    {
        var (shownRows, max) = (LimitRows(shape, down), shape is AnalysisShape.Pivot ? MaxColumns : MaxSeries);
        var isTime = Periods.IsPeriod(selection.By[1].Key);
        if (across.Count > max)
            notes.Add($"{selection.By[1].Title}共{across.Count}项，此处只列{(isTime ? "最近" : "最大")}的{max}项。");
        if (selection.Measures.Count > 1)
            notes.Add($"此处只列{selection.Measures[0].Title}，其他指标见表格。");
        var cells = rows.ToDictionary(row => AnalysisRows.KeyOf(row.Members), row => row.Cells[0].Now);
        var series =
            from column in isTime ? across.TakeLast(max) : across.Take(max)
            let member = column.Members[0]
            select new AnalysisSeries(
                member.Name,
                [
                    .. shownRows.Select(row =>
                        cells.GetValueOrDefault((row.Members[0].Key, member.Key)) ?? selection.CountCells(new([row.Members[0], member], []))[0]
                    ),
                ],
                column.Cells[0].Now
            );
        return CreatePlot(shownRows, [.. series]);
    }

    private static AnalysisPlot CreatePlot(List<AnalysisRow> shownRows, List<AnalysisSeries> series) =>
        new(shownRows.ConvertAll(row => row.Members[0]), series, shownRows.ConvertAll(row => row.Cells[0].Now));

    private List<AnalysisRow> LimitRows(AnalysisShape shape, List<AnalysisRow> rows)
    {
        var isTime = AnalysisRows.IsGroupedByTime(selection);
        var max =
            isTime ? MaxPoints
            : shape is AnalysisShape.Bar ? MaxBars
            : MaxRows;
        if (rows.Count > max)
            notes.Add($"{selection.By[0].Title}共{rows.Count}项，此处只列{(isTime ? "最近" : "最大")}的{max}项。");
        return [.. isTime ? rows.TakeLast(max) : rows.Take(max)];
    }
}
