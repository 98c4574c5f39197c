using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Models;

/// <summary>Whether the clues of a model are worth their visits. This is decided only when the whole confidence band is above or below the bar.</summary>
internal enum ModelWorth
{
    [Label("还没有结论")]
    Unknown,

    [Label("尚难判断", Tone.Blue)]
    Unsure,

    [Label("见效", Tone.Good)]
    Pays,

    [Label("不见效", Tone.Bad)]
    Fails,
}

/// <summary>模型成效: the clues of models by model, industry and county, beside what visits for other reasons find.</summary>
internal static class ModelResults
{
    private const string Routine = "trigger:routine_inspection|double_random|list_lot";

    private static readonly (string Key, string Title)[] Groupings = [("model", "模型"), ("industry", "行业"), ("county", "区县")];

    /// <param name="Band">Null without a verdict.</param>
    internal sealed record Rate(CountedCell Cell, FindChance? Band);

    internal sealed record Line(
        string Key,
        string Name,
        CountedCell Hits,
        CountedCell Aside,
        CountedCell Clues,
        CountedCell Pending,
        CountedCell Filed,
        Rate Precision,
        Rate Yield,
        ModelWorth Worth
    );

    internal sealed record Grouping(string Key, string Title, IReadOnlyList<Line> Lines);

    /// <summary>The find rate of one way of choosing whom to visit.</summary>
    internal sealed record Way(string Name, Rate Rate);

    /// <param name="Ways">The last way is routine checks.</param>
    /// <param name="Bar">The find rate in percent that a model has to beat: that of routine checks, but at least the rule's minimum.</param>
    internal sealed record Answer(
        Extent Extent,
        int BandPercent,
        int WorthPercent,
        decimal Bar,
        Line Whole,
        IReadOnlyList<Way> Ways,
        IReadOnlyList<Grouping> Groupings
    );

    public static async Task<Outcome<Answer>> Handle(
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        Counter counter,
        IModelClues clues,
        CancellationToken ct
    )
    {
        if (
            !asked.Settle(db, divisions).Try(out var extent, out var why)
            || !(await counter.Table("inspections", extent.Question("find-rate", where: Routine), ct)).Try(out var routine, out why)
            || !(await counter.Table("inspections", extent.Question("find-rate", where: "trigger:list_ranked"), ct)).Try(out var ranked, out why)
        )
            return why;
        var (rule, groupings) = (clues.Rule, new List<Grouping>());
        var bar = Math.Max(rule.WorthPercent, routine.Total[0].Value ?? 0);
        Line? whole = null;
        foreach (var (key, title) in Groupings)
        {
            if (
                !(await counter.Select("model-hits", extent.Question("count,aside", key), ct)).Try(out var hits, out why)
                || !(await counter.Select("model-clues", extent.Question("count,pending,filed,precision,yield", key), ct)).Try(out var raised, out why)
            )
                return why;
            var (ofHits, ofClues) = (ByKey(hits), ByKey(raised));
            var lines =
                from member in ofClues.Values.Concat(ofHits.Values).Select(part => part.Members[0]).DistinctBy(member => member.Key)
                let none = new Selection.Part([member], [])
                let line = LineOf(member, hits.Cells(ofHits.GetValueOrDefault(member.Key, none)), raised.Cells(ofClues.GetValueOrDefault(member.Key, none)))
                orderby line.Yield.Cell.Rows descending, line.Clues.Rows descending, line.Hits.Rows descending, line.Key
                select line;
            groupings.Add(new(key, title, [.. lines]));
            whole ??= LineOf(new("", "全部"), hits.Cells(new([], [.. hits.Rows])), raised.Cells(new([], [.. raised.Rows])));
        }
        Way[] ways = [new("模型线索", whole!.Precision), new("按排序安排的检查", Banded(ranked.Total[0])), new("日常检查和随机抽查", Banded(routine.Total[0]))];
        return new Answer(extent, rule.BandPercent, rule.WorthPercent, bar, whole, ways, groupings);

        Rate Banded(CountedCell cell) => new(cell, cell.Rows == 0 ? null : rule.Banded((double)(cell.Part / cell.Whole), cell.Rows));

        FindChance? Telling(Rate rate) => rate.Cell.Rows >= rule.LeastVerdicts ? rate.Band : null;

        Line LineOf(Member member, IReadOnlyList<CountedCell> hits, IReadOnlyList<CountedCell> raised)
        {
            var (precision, yielded) = (Banded(raised[3]), Banded(raised[4]));
            // Clues that are all dismissed in the office cost no visit but find nothing either, so a low yield also fails.
            var (visited, ended) = (Telling(precision), Telling(yielded));
            var worth =
                visited?.High < bar || ended?.High < rule.WorthPercent ? ModelWorth.Fails
                : visited?.Low > bar ? ModelWorth.Pays
                : yielded.Band is null ? ModelWorth.Unknown
                : ModelWorth.Unsure;
            return new(member.Key, member.Name, hits[0], hits[1], raised[0], raised[1], raised[2], precision, yielded, worth);
        }
    }

    private static Dictionary<string, Selection.Part> ByKey(Selection selection) => selection.Parts().ToDictionary(part => part.Members[0].Key);
}
