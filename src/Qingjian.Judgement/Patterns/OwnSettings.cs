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
    internal static void Carry(List<PatternRule> versions)
    {
        var read = versions.OrderBy(version => version.Rule.InForceFrom).ToLookup(version => IsTuning(version.Rule));
        for (var at = 0; at < versions.Count; at++)
        {
            var head = versions[at].Rule;
            if (
                read[true].LastOrDefault(each => each.Rule.HoldsOn(head.InForceFrom)) is { } own
                && read[false].LastOrDefault(each => each.Rule.HoldsOn(head.InForceFrom)) is { } shipped
                // The copy keeps the origin of the file that it was made from.
                && read[false].LastOrDefault(each => each.Rule.Origin == own.Rule.Origin) is { } copied
            )
                versions[at] = (ReferenceEquals(copied, shipped) ? own : Changed(shipped, copied, own)) with { Rule = head, Shipped = shipped };
        }
    }

    private static PatternRule Changed(PatternRule shipped, PatternRule copied, PatternRule own)
    {
        var budget = own.Scoring?.DefaultBudget == copied.Scoring?.DefaultBudget ? null : own.Scoring?.DefaultBudget;
        return shipped with
        {
            // A threshold that was derived from a budget is derived from it again, using the new table.
            ClueFrom = own.ClueFrom == copied.WithBudget(budget).ClueFrom ? shipped.WithBudget(budget).ClueFrom : own.ClueFrom,
            Scoring = shipped.Scoring is { } scoring ? scoring with { DefaultBudget = budget ?? scoring.DefaultBudget } : null,
            Patterns = shipped.Patterns.Values.ToDictionary(
                check => check.Code,
                check => copied.Find(check.Code) is { } was && own.Find(check.Code) is { } tuned ? Changed(check, was, tuned) : check,
                StringComparer.Ordinal
            ),
        };
    }

    private static Pattern Changed(Pattern shipped, Pattern copied, Pattern own) =>
        shipped with
        {
            Weight = own.Weight == copied.Weight ? shipped.Weight : own.Weight,
            Numbers = shipped.Numbers.ToDictionary(
                number => number.Key,
                number => own.Numbers.TryGetValue(number.Key, out var tuned) && tuned != copied.Numbers.GetValueOrDefault(number.Key) ? tuned : number.Value,
                StringComparer.Ordinal
            ),
        };
}
