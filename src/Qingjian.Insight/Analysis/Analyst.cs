using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Analysis;

/// <summary>Answers a question within the area and the permissions of the caller.</summary>
internal sealed class Analyst(Counter counter, SharedDimensions shared, IDivisions divisions, CallerContext caller, TimeProvider clock)
{
    /// <param name="division">Area; the caller's own when null.</param>
    /// <param name="until">Last day of a report, from which relative periods are counted; null for today.</param>
    public async Task<Outcome<AnalysisAnswer>> Answer(AnalysisQuestion question, string? division, DateOnly? until, CancellationToken ct)
    {
        if (question.Fault() is { } fault)
            return fault;
        if (!divisions.Within(caller.Current, division).Try(out var area, out var why))
            return why;
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        var dated = counter.Models.Any(model => model.Key == question.Dataset && model.DayWord is not null);
        AnalysisDays? days = null;
        if (
            dated
            && !AnalysisDays
                .Of(question.Period, question.From, question.To, until < today ? until.Value.AddDays(1) : today, until ?? today)
                .Try(out days, out why)
        )
            return why;
        var asked = new CountQuestion(question.Measures, question.By, question.Where, area, days?.From, days?.To, caller.Segment);
        if (!(await counter.Select(question.Dataset, asked, ct)).Try(out var now, out why))
            return why;
        var earlier = days?.Against(question.Compare);
        Selection? before = null;
        if (
            earlier is not null
            && !(await counter.Select(question.Dataset, asked with { From = earlier.From, To = earlier.To }, ct)).Try(out before, out why)
        )
            return why;

        before = before is null ? null : before with { IsBaseline = true };
        string[] scope =
        [
            divisions.Called(area),
            days is null ? $"{BeijingTime.InChinese(today)}的现状" : days.InWords(),
            .. Conditions(now),
            .. earlier is null ? Array.Empty<string>() : [$"{question.Compare.InChinese()}为{earlier.InWords()}"],
        ];
        return Answer(question, now, before, area, string.Join(" · ", scope));
    }

    private Outcome<AnalysisAnswer> Answer(AnalysisQuestion question, Selection now, Selection? before, string area, string scope)
    {
        var (total, against) = (AnalysisRows.Total(now, before), before is null ? null : question.Compare.InChinese());
        var (sum, notes, words) = (total[0].Now.Value, new List<string>(), AnalysisWords.OfTotals(now, total, against).ToList());
        if ((now.Note("这段时间") ?? before?.Note(against!)) is { } begun)
            notes.Add(begun);
        List<AnalysisRow> down = [],
            across = [];
        if (now.By.Count > 0)
        {
            if (!Along(0, now, before, area).Try(out down, out var why))
                return why;
            words.AddRange(AnalysisWords.OfGroups(now with { By = [now.By[0]] }, down, sum, against));
        }
        var rows = down;
        if (now.By.Count > 1)
        {
            if (!Along(1, now, null, area).Try(out across, out var why) || !AnalysisRows.Of(now, before, []).Try(out rows, out why))
                return why;
            words.AddRange(AnalysisWords.OfGroups(now with { By = [now.By[1]] }, across, sum, null));
        }

        if (question.Share && now.By.Count > 0 && !AnalysisRows.AddsUp(now))
            notes.Add($"各项的{now.Measures[0].Title}相加不等于合计，不算占比。");
        rows = AnalysisRows.Placed(now, rows, sum, question.Share && AnalysisRows.AddsUp(now), question.Rank);
        var whole = question.Top == 0 || question.Top >= down.Count || AnalysisRows.IsTime(now);
        if (!whole)
        {
            notes.Add($"{now.By[0].Title}共{down.Count}项，只看前{question.Top}项；合计是全部的。");
            down = down[..question.Top];
        }
        var order = down.Index().ToDictionary(each => each.Item.Members[0].Key, each => each.Index);
        rows = [.. rows.Where(row => order.ContainsKey(row.Members[0].Key)).OrderBy(row => order[row.Members[0].Key])];

        var plots = new AnalysisPlots(now, notes);
        var mapped = now.By is [var only] && Parts(only, area).Count > 0;
        var undivided = !mapped && now.By is [var one] && SharedDimensions.IsArea(one.Key) && divisions.Find(area)?.Level is not (null or "province");
        var shape = plots.Fit(question.Shape, rows, mapped, undivided, whole);
        var plot =
            shape is AnalysisShape.Figure or AnalysisShape.Table ? new AnalysisPlot([], [], [])
            : now.By.Count == 1 ? plots.Of(shape, rows, against)
            : plots.Of(shape, rows, down, across);
        var title =
            string.Join('、', now.Measures.Select(measure => measure.Title))
            + (now.By.Count == 0 ? "" : $"（按{string.Join('、', now.By.Select(dimension => dimension.Title))}）");
        return new AnalysisAnswer(
            title,
            scope,
            area,
            now.Question.From,
            now.Question.To,
            against,
            shape,
            [.. now.By.Select(DimensionHead.Of)],
            [.. now.Measures.Select(MeasureHead.Of)],
            rows,
            total,
            plot
        )
        {
            Words = words,
            Notes = notes,
        };
    }

    // Groups by only one of the dimensions. A county with no activity still gets a row, unless a condition excludes it.
    private Outcome<List<AnalysisRow>> Along(int at, Selection now, Selection? before, string area)
    {
        var (dimension, chosen) = (now.By[at], now.Question.Conditions().Where(each => SharedDimensions.IsArea(each.Dimension)).ToList());
        var expected = Parts(dimension, area).Where(part => chosen.TrueForAll(each => each.Holds(part)));
        return AnalysisRows.Of(now with { By = [dimension] }, before is null ? null : before with { By = [dimension] }, expected);
    }

    private List<Member> Parts(Dimension dimension, string area) =>
        [.. divisions.PartsOf(area).Where(part => part.Level == dimension.Key).Select(part => new Member(part.Code, part.Name))];

    private IEnumerable<string> Conditions(Selection selection)
    {
        var dimensions = shared.Of(selection.Model);
        foreach (var condition in selection.Question.Conditions())
        {
            var (key, members) = (condition.Dimension, condition.Members);
            var dimension = dimensions.First(each => each.Key == key);
            var found = selection.Rows.SelectMany(dimension.Of).Where(condition.Holds).DistinctBy(member => member.Key);
            var names = SharedDimensions.IsArea(key) ? members.Select(divisions.Called).ToList() : [.. found.Select(member => member.Name).Order()];
            yield return $"{dimension.Title}：{string.Join('、', names)}{(names.Count < members.Count ? $"（所选{members.Count}项中有记录的{names.Count}项）" : "")}";
        }
        if (caller.Segment is { Length: > 0 } label)
            yield return $"标签：{label}";
    }
}
