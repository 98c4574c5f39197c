namespace Qingjian.Judgement.Patterns;

/// <summary>The settings of the patterns that a bureau tunes from what its officers found.</summary>
public static class PatternTuning
{
    /// <summary>A rule with other settings; refused where one is out of its range, or names no check.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="clueFrom">Combined score from which a clue is raised; null keeps it.</param>
    /// <param name="weights">By code; those that are not named stay.</param>
    public static Outcome<PatternRule> ApplyTuning(this PatternRule rule, decimal? clueFrom, IReadOnlyDictionary<string, decimal>? weights)
    {
        if (clueFrom is { } score && (score is <= 0 or > 1 || score != Math.Round(score, 2)))
            return Refusal.OfField("tuning-range", "clueFrom", "提示线索的综合得分应大于0、不超过1，最多两位小数，请改正。");
        var patterns = rule.Patterns.ToDictionary(StringComparer.Ordinal);
        foreach (var (code, weight) in weights ?? new Dictionary<string, decimal>())
        {
            if (rule.Find(code) is not { } check)
                return Refusal.OfField("tuning-model", "weights", "现行规则中没有所选的模型，请刷新后重新选择。");
            if (weight is < 0 or > 1 || weight != Math.Round(weight, 2))
                return Refusal.OfField("tuning-range", "weights", $"“{check.Name}”的权重应在0到1之间，最多两位小数，请改正。");
            patterns[code] = check with { Weight = weight };
        }
        return rule with { ClueFrom = clueFrom ?? rule.ClueFrom, Patterns = patterns };
    }
}
