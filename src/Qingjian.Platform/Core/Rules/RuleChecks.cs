using Qingjian.Platform.Access;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Rules;

/// <summary>Tests lists of rules. This is the one place that lets a program of an earlier release pass.</summary>
public static class RuleChecks
{
    /// <summary>The refusal of the first broken rule that binds the caller, or null. A rule that is skipped for him is named in the next commit.</summary>
    public static async Task<Refusal?> Check<T>(this ModuleDb db, IEnumerable<Rule<T>> rules, T subject)
    {
        ArgumentNullException.ThrowIfNull(db);
        ArgumentNullException.ThrowIfNull(rules);
        foreach (var rule in rules)
            if (await rule.Why(subject) is { } why && !Skips(db.Context, rule))
                return why;
        return null;
    }

    /// <summary>The same for rules that read no database.</summary>
    public static Refusal? CheckNow<T>(this ModuleDb db, IEnumerable<Rule<T>> rules, T subject) =>
        rules.Select(rule => rule.WhyNow(subject) is { } why && !Skips(db.Context, rule) ? why : null).FirstOrDefault(why => why is not null);

    /// <summary>The refusals of all of them, for a form or a row that shows every fault at once.</summary>
    public static List<Refusal> CheckEach<T>(this ModuleDb db, IEnumerable<Rule<T>> rules, T subject) =>
        [.. rules.Select(rule => db.CheckNow([rule], subject)).OfType<Refusal>()];

    /// <summary>For a rule that the program meets itself instead of refusing: whether it has to. If it is skipped, the next commit names it.</summary>
    public static bool MustMeet<T>(this ModuleDb db, Rule<T> rule, T subject) => db.CheckNow([rule], subject) is not null;

    /// <summary>The first broken one of some rules that read no database, whoever asks; null when all hold.</summary>
    public static Rule<T>? FirstBroken<T>(this IEnumerable<Rule<T>> rules, T subject) => rules.FirstOrDefault(rule => rule.WhyNow(subject) is not null);

    /// <summary>Its refusal.</summary>
    public static Refusal? WhyNow<T>(this IEnumerable<Rule<T>> rules, T subject) =>
        rules.Select(rule => rule.WhyNow(subject)).FirstOrDefault(why => why is not null);

    /// <summary>Takes the notes of the rules that were skipped since there were so many, for the line of the action.</summary>
    internal static string TakeSkipped(this CallerContext caller, int from = 0)
    {
        var notes = string.Concat(caller.Skipped.Skip(from).Distinct());
        caller.Skipped = [.. caller.Skipped.Take(from)];
        return notes;
    }

    private static bool Skips(CallerContext caller, RuleHeading rule)
    {
        if (rule.Class != RuleClass.AddedLater || caller.Strict || (rule.BoundByField && caller.StrictByField))
            return false;
        caller.Skipped.Add(rule.SkippedNote);
        return true;
    }
}
