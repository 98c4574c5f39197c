using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Patterns;

/// <summary>A bureau's tuning is stored as a whole copy of the shipped file. What it changed there is laid over each later shipped version,
/// so an upgrade neither drops the bureau's numbers nor withholds new models from it.</summary>
public static class OwnSettings
{
    /// <summary>The issuer of a file that the program wrote from a bureau's tuning.</summary>
    public const string Issuer = "本单位设定";

    /// <summary>A tuning and a shipped version may begin on the same day.</summary>
    internal static bool IsTuning(Rule rule) => rule is { Kind: "patterns", Issuer: Issuer };

    /// <summary>Replaces each version with the one that applies: the latest shipped version in force on its first day, with the changes of the latest
    /// tuning.</summary>
    internal static void ApplyTunings(List<PatternRule> versions)
    {
        var byIsTuning = versions.OrderBy(version => version.Rule.InForceFrom).ToLookup(version => IsTuning(version.Rule));
        for (var at = 0; at < versions.Count; at++)
        {
            var head = versions[at].Rule;
            if (
                byIsTuning[true].LastOrDefault(each => each.Rule.HoldsOn(head.InForceFrom)) is { } tuning
                && byIsTuning[false].LastOrDefault(each => each.Rule.HoldsOn(head.InForceFrom)) is { } shipped
                // The copy keeps the origin of the file that it was made from.
                && byIsTuning[false].LastOrDefault(each => each.Rule.Origin == tuning.Rule.Origin) is { } original
            )
                versions[at] = (ReferenceEquals(original, shipped) ? tuning : ApplyChanges(shipped, original, tuning)) with { Rule = head, Shipped = shipped };
        }
    }

    private static PatternRule ApplyChanges(PatternRule shipped, PatternRule original, PatternRule tuning)
    {
        var budget = tuning.Scoring?.DefaultBudget == original.Scoring?.DefaultBudget ? null : tuning.Scoring?.DefaultBudget;
        return shipped with
        {
            // A threshold that was derived from a budget is derived from it again, using the new table.
            ClueFrom = tuning.ClueFrom == original.WithBudget(budget).ClueFrom ? shipped.WithBudget(budget).ClueFrom : tuning.ClueFrom,
            Scoring = shipped.Scoring is { } scoring ? scoring with { DefaultBudget = budget ?? scoring.DefaultBudget } : null,
            Patterns = shipped.Patterns.Values.ToDictionary(
                check => check.Code,
                check => original.Find(check.Code) is { } was && tuning.Find(check.Code) is { } tuned ? ApplyChanges(check, was, tuned) : check,
                StringComparer.Ordinal
            ),
        };
    }

    private static Pattern ApplyChanges(Pattern shipped, Pattern original, Pattern tuning) =>
        shipped with
        {
            Weight = tuning.Weight == original.Weight ? shipped.Weight : tuning.Weight,
            Numbers = shipped.Numbers.ToDictionary(
                number => number.Key,
                number =>
                    tuning.Numbers.TryGetValue(number.Key, out var tuned) && tuned != original.Numbers.GetValueOrDefault(number.Key) ? tuned : number.Value,
                StringComparer.Ordinal
            ),
        };
}
