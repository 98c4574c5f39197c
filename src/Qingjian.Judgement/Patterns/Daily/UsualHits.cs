using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Judgement.Patterns.Daily;

/// <summary>The gravest hit of one check, factor and direction that a person accepted as usual.</summary>
/// <param name="Code">Its check.</param>
/// <param name="Factor">HJ 212-2017 code; empty for several.</param>
/// <param name="Rises">The values lay higher than they should, which excuses no fall.</param>
/// <param name="Score">0 to 1.</param>
public sealed record UsualHit(string Code, string Factor, bool Rises, decimal Score)
{
    /// <summary>The lowest level of the accepted falls; null where none is known.</summary>
    public decimal? FellTo { get; init; }
}

/// <summary>The hits that a person accepted when declaring a matter usual (属正常). Such hits may recur any number of times.</summary>
/// <param name="Hits">The accepted hits.</param>
/// <param name="MayBeClue">False when it was only a question of maintenance then.</param>
public sealed record UsualHits(IReadOnlyList<UsualHit> Hits, bool MayBeClue)
{
    /// <summary>A score varies by this much from hit to hit; only a greater rise counts.</summary>
    public const decimal ScoreTolerance = 0.1m;

    /// <summary>Accepts a matter as it is now.</summary>
    public static UsualHits Of(ScoredMatter matter) =>
        new(
            [
                .. matter.Hits.GroupBy(
                    hit => (hit.Code, hit.Factor, Rises: hit.Falls == false),
                    (kind, same) => new UsualHit(kind.Code, kind.Factor, kind.Rises, same.Max(hit => hit.Score)) { FellTo = same.Min(hit => hit.FellTo) }
                ),
            ],
            matter.MayBeClue
        );

    /// <summary>Whether a hit is of an accepted kind and not clearly graver.</summary>
    public bool Covers(PatternHit hit) =>
        Hits.Any(usual => IsLike(usual, hit) && hit.Score <= usual.Score + ScoreTolerance && !IsDeeper(hit.FellTo, usual.FellTo));

    /// <summary>Whether a fall ends more than a third below an earlier one. A score cannot tell, because it stops at 1.</summary>
    public static bool IsDeeper(decimal? level, decimal? earlier) => earlier > 0 && level < earlier / 3 * 2;

    /// <summary>How the matter has become worse, in Chinese; null when it has not. The hits that are not covered must reach half the clue threshold.</summary>
    /// <param name="matter">The matter as it is now.</param>
    /// <param name="now">Beijing clock.</param>
    /// <param name="rule">The settings in force.</param>
    public string? DescribeWorsening(ScoredMatter matter, DateTime now, PatternRule rule)
    {
        if (matter.MayBeClue && !MayBeClue)
            return "持续的时间过长";
        if (ScoreMatters.Of(matter.Hits.Where(hit => !Covers(hit)), now, rule) is not [var uncovered, ..] || uncovered.Score < rule.ClueFrom / 2)
            return null;
        return uncovered.Hits.Any(hit => Hits.Any(usual => IsLike(usual, hit))) ? "异常的幅度变大了" : "出现了当时没有的异常";
    }

    private static bool IsLike(UsualHit usual, PatternHit hit) => usual.Code == hit.Code && usual.Factor == hit.Factor && (!usual.Rises || hit.Falls == false);
}
