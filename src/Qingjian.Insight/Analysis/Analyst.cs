using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Analysis;

/// <summary>Answers a question within the area and the permissions of the caller.</summary>
internal sealed class Analyst(Counter counter, SharedDimensions shared, IDivisions divisions, CallerContext caller, TimeProvider clock)
{
    private const int MaxNames = 30;

    /// <param name="division">Area; the caller's own when null.</param>
    /// <param name="until">Last day of a report, from which relative periods are counted; null for today.</param>
    public async Task<Outcome<AnalysisAnswer>> Answer(AnalysisQuestion question, string? division, DateOnly? until, CancellationToken ct)
    {
        if (question.Validate() is { } fault)
            return fault;
        if (!divisions.ResolveArea(caller.Current, division).Try(out var area, out var why))
            return why;
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        var hasDates = counter.Models.Any(model => model.Key == question.Dataset && model.DayWord is not null);
        AnalysisDays? days = null;
        if (
            hasDates
            && !AnalysisDays
                .Of(question.Period, question.From, question.To, until < today ? until.Value.AddDays(1) : today, until ?? today)
                .Try(out days, out why)
        )
            return why;
        var countQuestion = new CountQuestion(question.Measures, question.By, question.Where, area, days?.From, days?.To, caller.Segment);
        var selecting =
            question.Shape is AnalysisShape.Names ? counter.List(question.Dataset, countQuestion, ct) : counter.Select(question.Dataset, countQuestion, ct);
        if (!(await selecting).Try(out var current, out why))
            return why;
        var earlier = days?.GetComparisonDays(question.Compare);
        Selection? before = null;
        if (
            earlier is not null
            && !(await counter.Select(question.Dataset, countQuestion with { From = earlier.From, To = earlier.To }, ct)).Try(out before, out why)
        )
            return why;

        before = before is null ? null : before with { IsBaseline = true };
        string[] scope =
        [
            divisions.GetAreaName(area),
            days is null ? $"{BeijingTime.InChinese(today)}的现状" : days.Describe(),
            .. DescribeConditions(current),
            .. earlier is null ? Array.Empty<string>() : [$"{question.Compare.InChinese()}为{earlier.Describe()}"],
        ];
        return BuildAnswer(question, current, before, area, string.Join(" · ", scope));
    }

    private Outcome<AnalysisAnswer> BuildAnswer(AnalysisQuestion question, Selection current, Selection? before, string area, string scope)
    {
        var (total, comparisonName) = (AnalysisRows.BuildTotals(current, before), before is null ? null : question.Compare.InChinese());
        var (sum, notes, words) = (total[0].Now.Value, new List<string>(), AnalysisWords.DescribeTotals(current, total, comparisonName).ToList());
        var coverageNote = current.Note("该时段") ?? before?.Note(comparisonName!);
        if (coverageNote is not null)
            notes.Add(coverageNote);
        List<AnalysisRow> down = [],
            across = [];
        if (current.By.Count > 0)
        {
            if (!GroupByDimension(0, current, before, area).Try(out down, out var why))
                return why;
            words.AddRange(AnalysisWords.DescribeGroups(current with { By = [current.By[0]] }, down, sum, comparisonName));
        }
        var rows = down;
        if (current.By.Count > 1)
        {
            if (
                !GroupByDimension(1, current, before: null, area).Try(out across, out var why)
                || !AnalysisRows.BuildRows(current, before, []).Try(out rows, out why)
            )
                return why;
            words.AddRange(AnalysisWords.DescribeGroups(current with { By = [current.By[1]] }, across, sum, against: null));
        }

        if (question.Share && current.By.Count > 0 && !AnalysisRows.IsAdditive(current))
            notes.Add($"各项的{current.Measures[0].Title}相加不等于合计，不计算占比。");
        rows = AnalysisRows.AddShareAndRank(current, rows, sum, question.Share && AnalysisRows.IsAdditive(current), question.Rank);
        var hasAllGroups = question.Top == 0 || question.Top >= down.Count || AnalysisRows.IsGroupedByTime(current);
        if (!hasAllGroups)
        {
            notes.Add($"{current.By[0].Title}共{down.Count}项，仅显示前{question.Top}项；合计包含全部项。");
            down = down[..question.Top];
        }
        var order = down.Index().ToDictionary(each => each.Item.Members[0].Key, each => each.Index);
        rows = [.. rows.Where(row => order.ContainsKey(row.Members[0].Key)).OrderBy(row => order[row.Members[0].Key])];

        var plots = new AnalysisPlots(current, notes);
        var mapped = current.By is [var only] && ListSubareas(only, area).Count > 0;
        var undivided = !mapped && current.By is [var one] && SharedDimensions.IsArea(one.Key) && divisions.Find(area)?.Level is not (null or "province");
        var shape = plots.ChooseShape(question.Shape, rows, mapped, undivided, hasAllGroups);
        var plot =
            shape is AnalysisShape.Figure or AnalysisShape.Table or AnalysisShape.Names ? new AnalysisPlot([], [], [])
            : current.By.Count == 1 ? plots.BuildPlot(shape, rows, comparisonName)
            : plots.BuildPlot(shape, rows, down, across);
        var title =
            string.Join('、', current.Measures.Select(measure => measure.Title))
            + (current.By.Count == 0 ? "" : $"（按{string.Join('、', current.By.Select(dimension => dimension.Title))}）");
        return new AnalysisAnswer(
            title,
            scope,
            area,
            current.Question.From,
            current.Question.To,
            comparisonName,
            shape,
            [.. current.By.Select(DimensionHead.Of)],
            [.. current.Measures.Select(MeasureHead.Of)],
            rows,
            total,
            plot
        )
        {
            Words = words,
            Notes = notes,
            CoverageNote = coverageNote,
            Names = shape is AnalysisShape.Names ? ListNames(current, notes) : [],
        };
    }

    private static List<NamedRow> ListNames(Selection selection, List<string> notes)
    {
        var measure = selection.Measures[0];
        var rows = selection.Rows.Where(row => measure.Of(row) is not null).ToList();
        if (rows.Count > MaxNames)
            notes.Add($"共{rows.Count}条记录，只列出前{MaxNames}条。");
        return [.. rows.OrderBy(row => row.Day).ThenBy(row => row.Title, StringComparer.Ordinal).Take(MaxNames).Select(row => NamedRow.Of(row, measure))];
    }

    // Groups by only one of the dimensions. A county with no activity still gets a row, unless a condition excludes it.
    private Outcome<List<AnalysisRow>> GroupByDimension(int at, Selection current, Selection? before, string area)
    {
        var (dimension, areaConditions) = (current.By[at], current.Question.ParseConditions().Where(each => SharedDimensions.IsArea(each.Dimension)).ToList());
        var expected = ListSubareas(dimension, area).Where(part => areaConditions.TrueForAll(each => each.Matches(part)));
        return AnalysisRows.BuildRows(current with { By = [dimension] }, before is null ? null : before with { By = [dimension] }, expected);
    }

    private List<Member> ListSubareas(Dimension dimension, string area) =>
        [.. divisions.PartsOf(area).Where(part => part.Level == dimension.Key).Select(part => new Member(part.Code, part.Name))];

    private IEnumerable<string> DescribeConditions(Selection selection)
    {
        var dimensions = shared.ListDimensions(selection.Model);
        foreach (var condition in selection.Question.ParseConditions())
        {
            var (key, members) = (condition.Dimension, condition.Members);
            var dimension = dimensions.First(each => each.Key == key);
            var found = selection.Rows.SelectMany(dimension.Of).Where(condition.Matches).DistinctBy(member => member.Key);
            var names = SharedDimensions.IsArea(key) ? members.Select(divisions.GetAreaName).ToList() : [.. found.Select(member => member.Name).Order()];
            yield return $"{dimension.Title}：{string.Join('、', names)}{(names.Count < members.Count ? $"（所选{members.Count}项中有记录的{names.Count}项）" : "")}";
        }
        if (caller.Segment is { Length: > 0 } label)
            yield return $"标签：{label}";
    }
}
