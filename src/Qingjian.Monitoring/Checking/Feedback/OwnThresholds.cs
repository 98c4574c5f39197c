using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>The numbers of a model that say how pronounced a deviation has to be. Two kinds of number cannot be tuned: windows and lengths of history, which
/// belong to the method, and numbers that the model's description quotes, which would make the description false.</summary>
internal static class OwnThresholds
{
    private static readonly (decimal Least, decimal Most, int Decimals, (string Name, string Codes)[] Numbers)[] Kinds =
    [
        (2, 72, 0, [("hours", "P01 P08 P26"), ("hours_air", "P02"), ("hours_water", "P02"), ("minutes", "P09"), ("distinct", "P13")]),
        (
            0.5m,
            200,
            3,
            [
                ("z", "P05 P25 P27 P30 P31 P32 P35 P36 P37 P39"),
                ("rise_z", "P30"),
                ("evidence", "P29 P34"),
                ("rarity", "P02 P26"),
                ("mads", "P04"),
                ("times", "P04 P33 P38"),
                ("long_times", "P33"),
                ("chi_square", "P14"),
                ("velocity_above", "P22"),
                ("errors", "P23"),
            ]
        ),
        (
            0.01m,
            0.99m,
            2,
            [
                ("share", "P03 P05 P10"),
                ("differs", "P06 P11"),
                ("level_change", "P10 P25 P27 P30 P31 P32 P35 P36"),
                ("slope_change", "P15"),
                ("range", "P20"),
                ("near", "P24"),
            ]
        ),
        (0.5m, 0.999m, 3, [("correlation", "P07 P28 P38")]),
    ];

    /// <summary>The tunable thresholds of one check, each with its name in the law file.</summary>
    public static IEnumerable<(string Name, ModelThreshold Threshold)> ListThresholds(Pattern check) =>
        from kind in Kinds
        from number in kind.Numbers
        where number.Codes.Contains(check.Code, StringComparison.Ordinal) && check.Numbers.ContainsKey(number.Name)
        let key = $"{check.Code}.{number.Name}"
        select (number.Name, new ModelThreshold(key, CheckWords.DescribeSetting(number.Name), check[number.Name], kind.Least, kind.Most, kind.Decimals));

    /// <summary>The thresholds whose values differ in another version of the same checks.</summary>
    public static IEnumerable<(Pattern Check, string Name, ModelThreshold Was, decimal Now)> ListChanged(PatternRule was, PatternRule tuned) =>
        from check in was.Patterns.Values
        from own in ListThresholds(check)
        // A draft may be older than a model or a number of the version in force.
        let now = tuned.Patterns.GetValueOrDefault(check.Code)?.Numbers.GetValueOrDefault(own.Name, own.Threshold.Value) ?? own.Threshold.Value
        where now != own.Threshold.Value
        select (check, own.Name, own.Threshold, now);

    /// <summary>Returns the rule with the given thresholds, or a refusal if one is out of its range or unknown.</summary>
    public static Outcome<PatternRule> ApplyThresholds(PatternRule rule, IReadOnlyDictionary<string, decimal>? thresholds)
    {
        var patterns = rule.Patterns.ToDictionary(StringComparer.Ordinal);
        foreach (var (key, value) in thresholds ?? new Dictionary<string, decimal>())
        {
            var check = patterns.GetValueOrDefault(key.Split('.')[0]);
            if (check is null || ListThresholds(check).FirstOrDefault(each => each.Threshold.Key == key) is not ({ } name, { } own))
                return Refusal.OfField("tuning-model", "thresholds", "现行规则中没有所选的阈值，请刷新后重新选择。");
            if (value < own.Least || value > own.Most || value != Math.Round(value, own.Decimals))
            {
                var form = own.Decimals == 0 ? "是整数" : $"最多{own.Decimals}位小数";
                return Refusal.OfField("tuning-range", "thresholds", $"“{check.Name}”的{own.Word}应在{own.Least}到{own.Most}之间，{form}，请改正。");
            }
            patterns[check.Code] = check with { Numbers = new Dictionary<string, decimal>(check.Numbers) { [name] = value } };
        }
        return rule with { Patterns = patterns };
    }
}
