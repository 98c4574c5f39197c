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
    private const string RoutineFilter = "trigger:routine_inspection|double_random|list_lot";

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
            !asked.Resolve(db, divisions).Try(out var extent, out var why)
            || !(await counter.Table("inspections", extent.ToQuestion("find-rate", where: RoutineFilter), ct)).Try(out var routine, out why)
            || !(await counter.Table("inspections", extent.ToQuestion("find-rate", where: "trigger:list_ranked"), ct)).Try(out var ranked, out why)
        )
            return why;
        var (rule, groupings) = (clues.Rule, new List<Grouping>());
        var barPercent = Math.Max(rule.WorthPercent, routine.Total[0].Value ?? 0);
        Line? totalLine = null;
        foreach (var (key, title) in Groupings)
        {
            if (
                !(await counter.Select("model-hits", extent.ToQuestion("count,aside", key), ct)).Try(out var hits, out why)
                || !(await counter.Select("model-clues", extent.ToQuestion("count,pending,filed,precision,yield", key), ct)).Try(out var raisedClues, out why)
            )
                return why;
            var (hitsByKey, cluesByKey) = (GroupByKey(hits), GroupByKey(raisedClues));
            var lines =
                from member in cluesByKey.Values.Concat(hitsByKey.Values).Select(part => part.Members[0]).DistinctBy(member => member.Key)
                let emptyPart = new Selection.Part([member], [])
                let line = BuildLine(
                    member,
                    hits.CountCells(hitsByKey.GetValueOrDefault(member.Key, emptyPart)),
                    raisedClues.CountCells(cluesByKey.GetValueOrDefault(member.Key, emptyPart))
                )
                orderby line.Yield.Cell.Rows descending, line.Clues.Rows descending, line.Hits.Rows descending, line.Key
                select line;
            groupings.Add(new(key, title, [.. lines]));
            totalLine ??= BuildLine(new("", "全部"), hits.CountCells(new([], [.. hits.Rows])), raisedClues.CountCells(new([], [.. raisedClues.Rows])));
        }
        Way[] ways =
        [
            new("模型线索", totalLine!.Precision),
            new("按排序安排的检查", ToRate(ranked.Total[0])),
            new("日常检查和随机抽查", ToRate(routine.Total[0])),
        ];
        return new Answer(extent, rule.BandPercent, rule.WorthPercent, barPercent, totalLine, ways, groupings);

        Rate ToRate(CountedCell cell) => new(cell, cell.Rows == 0 ? null : rule.WithInterval((double)(cell.Part / cell.Whole), cell.Rows));

        FindChance? GetReliableBand(Rate rate) => rate.Cell.Rows >= rule.LeastVerdicts ? rate.Band : null;

        Line BuildLine(Member member, IReadOnlyList<CountedCell> hits, IReadOnlyList<CountedCell> raisedClues)
        {
            var (precision, yielded) = (ToRate(raisedClues[3]), ToRate(raisedClues[4]));
            // Clues that are all dismissed in the office cost no visit but find nothing either, so a low yield also fails.
            var (precisionBand, yieldBand) = (GetReliableBand(precision), GetReliableBand(yielded));
            var worth =
                precisionBand?.High < barPercent || yieldBand?.High < rule.WorthPercent ? ModelWorth.Fails
                : precisionBand?.Low > barPercent ? ModelWorth.Pays
                : yielded.Band is null ? ModelWorth.Unknown
                : ModelWorth.Unsure;
            return new(member.Key, member.Name, hits[0], hits[1], raisedClues[0], raisedClues[1], raisedClues[2], precision, yielded, worth);
        }
    }

    private static Dictionary<string, Selection.Part> GroupByKey(Selection selection) => selection.GroupRows().ToDictionary(part => part.Members[0].Key);
}
