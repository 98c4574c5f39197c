using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;
using Qingjian.Judgement.Patterns;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Models;

/// <summary>阈值试算: replays the hits of past days with another threshold or other weights. The outcome of a clue that would have been added is unknown, because
/// nobody visited.</summary>
internal static class WhatIf
{
    private const int CurveSteps = 20,
        MaxListed = 500;

    /// <param name="ClueFrom">The combined score at which a clue is raised; defaults to that of the rule.</param>
    /// <param name="Weights">Such as <c>P02:0.3,P04:0</c>.</param>
    /// <param name="Along">Code of the model whose weight the curve varies; by default the curve varies the threshold.</param>
    internal sealed record Settings(decimal? ClueFrom = null, string? Weights = null, string? Along = null);

    /// <summary>Counts of clues by outcome.</summary>
    internal sealed record Known(int Found, int Unfounded, int Unknown)
    {
        public static Known Of(List<bool?> found) => new(found.Count(one => one == true), found.Count(one => one == false), found.Count(one => one is null));
    }

    /// <param name="At">The threshold or the weight.</param>
    internal sealed record Point(decimal At, Known Kept, Known Lost, int Added);

    /// <param name="Weight">The model's weight in the rule.</param>
    /// <param name="Thresholds">The model's own thresholds that can be varied.</param>
    internal sealed record Model(string Code, string Name, decimal Weight, IReadOnlyList<ModelThreshold> Thresholds);

    /// <param name="Verdict">Null for a clue that was never raised, or that the caller may not see.</param>
    /// <param name="Path">Console address of the clue, or else of its hits.</param>
    internal sealed record Row(
        string Enterprise,
        string Outlet,
        DateTimeOffset At,
        string Models,
        decimal Score,
        ClueFate Fate,
        ModelVerdict? Verdict,
        string Path
    );

    /// <param name="RuleFrom">First day of the newest version, which is what is tuned.</param>
    /// <param name="ClueFrom">Its threshold.</param>
    /// <param name="Chosen">The result under the requested settings.</param>
    /// <param name="Rows">The clues behind that result, changed ones first.</param>
    internal sealed record Answer(
        Extent Extent,
        DateOnly RuleFrom,
        decimal ClueFrom,
        IReadOnlyList<Model> Models,
        Point Chosen,
        IReadOnlyList<Point> Curve,
        IReadOnlyList<Row> Rows
    );

    private sealed record Replayed(SourceOutlet Outlet, ReplayedClue Clue, ModelClue? Raised);

    public static async Task<Outcome<Answer>> Handle(
        [AsParameters] AskedExtent asked,
        [AsParameters] Settings settings,
        InsightDb db,
        IDivisions divisions,
        IModelHits hits,
        IModelThresholds thresholds,
        IModelClues clues,
        Rulebook book,
        CancellationToken ct
    )
    {
        var currentRule = book.PatternVersions[^1];
        if (
            !asked.Resolve(db, divisions).Try(out var extent, out var why)
            || !currentRule.ApplyTuning(settings.ClueFrom, ParseNumbers(settings.Weights)).Try(out var rule, out why)
            || !(await hits.LoadPast(extent.Division, extent.From, extent.To, rule, ct)).Try(out var past, out why)
        )
            return why;
        // No end date is set: a clue is registered a moment after it is raised, which may be on the next day.
        var raisedClues = (await clues.ListClues(new(Division: extent.Division, From: extent.From), ct)).ToLookup(clue => (clue.OutletId, clue.ToldAt));
        var replay = PrepareReplay(rule);
        var chosen = replay(rule.ClueFrom);
        var steps = Enumerable.Range(0, CurveSteps + 1).Select(step => (decimal)step / CurveSteps);
        var curve = rule.Find(settings.Along ?? "") is { } along
            ? steps.Select(weight => BuildPoint(weight, PrepareReplay(ReplacePattern(rule, along with { Weight = weight }))(rule.ClueFrom)))
            : steps.Skip(1).Select(clueFrom => BuildPoint(clueFrom, replay(clueFrom)));
        var rows = chosen
            .OrderBy(each => each.Clue.Fate is ClueFate.Kept)
            .ThenByDescending(each => each.Raised?.Found)
            .ThenByDescending(each => each.Clue.At)
            .Take(MaxListed)
            .Select(each => ToRow(each, rule));
        return new Answer(
            extent,
            currentRule.Rule.InForceFrom,
            currentRule.ClueFrom,
            [.. currentRule.Patterns.Values.Select(pattern => new Model(pattern.Code, pattern.Name, pattern.Weight, thresholds.ListThresholds(pattern)))],
            BuildPoint(rule.ClueFrom, chosen),
            [.. curve],
            [.. rows]
        );

        Func<decimal, List<Replayed>> PrepareReplay(PatternRule trialRule)
        {
            var outlets = past.Select(each => (each.Outlet, Clues: each.Replay.BuildReplay(trialRule))).ToList();
            return clueFrom =>
                [
                    .. from each in outlets
                    from clue in each.Clues(clueFrom)
                    select new Replayed(each.Outlet, clue, clue.Fate is ClueFate.Added ? null : raisedClues[(each.Outlet.Id, clue.At)].FirstOrDefault()),
                ];
        }
    }

    private static PatternRule ReplacePattern(PatternRule rule, Pattern pattern) =>
        rule with
        {
            Patterns = new Dictionary<string, Pattern>(rule.Patterns) { [pattern.Code] = pattern },
        };

    /// <summary>Parses pairs of key and number. An unparsable value becomes -1, which is outside every range and is refused as such.</summary>
    public static Dictionary<string, decimal> ParseNumbers(string? asked) =>
        CountQuestion
            .SplitList(asked, ',')
            .Select(part => part.Split(':', 2))
            .DistinctBy(sides => sides[0])
            .ToDictionary(sides => sides[0], sides => decimal.TryParse(sides[^1], CultureInfo.InvariantCulture, out var number) ? number : -1);

    private static Point BuildPoint(decimal at, List<Replayed> clues)
    {
        var fates = clues.ToLookup(each => each.Clue.Fate, each => each.Raised?.Found);
        return new(at, Known.Of([.. fates[ClueFate.Kept]]), Known.Of([.. fates[ClueFate.Lost]]), fates[ClueFate.Added].Count());
    }

    private static Row ToRow(Replayed each, PatternRule rule)
    {
        var (outlet, clue, raisedClue) = each;
        var day = BeijingTime.DayOf(clue.At);
        return new(
            outlet.EnterpriseName,
            $"{outlet.Code} {outlet.Name}",
            clue.At,
            string.Join('、', clue.Codes.Select(rule.Find).OfType<Pattern>().OrderByDescending(pattern => pattern.Weight).Select(pattern => pattern.Name)),
            clue.Score,
            clue.Fate,
            raisedClue?.Verdict,
            raisedClue is null ? $"/findings?outletId={outlet.Id}&from={day.AddDays(-rule.ScoreDays):O}&to={day:O}" : $"/clues/{raisedClue.Id}"
        );
    }
}
