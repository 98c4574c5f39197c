using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Spans;

/// <summary>The rule for warning about a year's emissions and judging them against the permit (许可年排放量).</summary>
/// <param name="Rule">The law file.</param>
/// <param name="WarnShares">Shares of the permitted quantity at which the enterprise is warned, rising, below 1.</param>
public sealed record TotalRule(Rule Rule, IReadOnlyList<decimal> WarnShares)
{
    internal static TotalRule Read(LawNode node, Rule rule) => new(rule, [.. node.Numbers("warn_shares").Order()]);
}

/// <summary>The emissions of one factor of an outlet in a year, before a day and including it, in kg.</summary>
/// <param name="Day">The day.</param>
/// <param name="Before">Before the day.</param>
/// <param name="Measured">The measured amount, including the day.</param>
/// <param name="Substituted">The amount substituted under HJ 75 or HJ 356, including the day.</param>
/// <param name="PermitTonnes">Permitted, t/a.</param>
public sealed record YearTotal(DateOnly Day, decimal Before, decimal Measured, decimal Substituted, decimal PermitTonnes)
{
    /// <summary>The total including the day, in kg.</summary>
    public decimal After => Measured + Substituted;
}

/// <summary>Judges a year's amount: on the day on which a share is passed, once.</summary>
public static class JudgeTotal
{
    /// <summary>Null on a day that passes no share.</summary>
    public static Verdict? Judge(string subject, string factor, string name, YearTotal total, TotalRule rule)
    {
        ArgumentNullException.ThrowIfNull(total);
        ArgumentNullException.ThrowIfNull(rule);
        if (total.PermitTonnes <= 0)
            return null;
        var permit = total.PermitTonnes * 1000m;
        var passedShare = rule.WarnShares.Append(1m).Where(share => total.Before <= share * permit && total.After > share * permit).DefaultIfEmpty(0).Max();
        if (passedShare == 0)
            return null;
        var isExceeded = passedShare >= 1;
        var (after, share) = (Math.Round(total.After, 3), SpanVerdict.FormatPercent(Math.Round(total.After / permit, 4)));
        List<string> working =
        [
            $"许可年排放量{VerdictJson.FormatNumber(total.PermitTonnes)}吨，即{VerdictJson.FormatNumber(permit)}千克",
            $"{total.Day.Year}年1月1日至{BeijingTime.InChinese(total.Day)}：实测{VerdictJson.FormatNumber(Math.Round(total.Measured, 3))}千克，"
                + $"替代{VerdictJson.FormatNumber(Math.Round(total.Substituted, 3))}千克，合计{VerdictJson.FormatNumber(after)}千克",
            $"当日之前{VerdictJson.FormatNumber(Math.Round(total.Before, 3))}千克；合计为许可量的{share}，当日越过{SpanVerdict.FormatPercent(passedShare)}",
        ];
        var sentence =
            $"{BeijingTime.InChinese(total.Day)}，{name}本年累计排放{VerdictJson.FormatNumber(after)}千克，为许可年排放量{VerdictJson.FormatNumber(total.PermitTonnes)}吨的{share}，"
            + (isExceeded ? "超过许可排放量。" : $"已越过{SpanVerdict.FormatPercent(passedShare)}，请合理安排生产，避免超过许可排放量。");
        return DayFinding.BuildVerdict(
            subject,
            $"{factor}:total",
            total.Day,
            isExceeded ? VerdictOutcome.Exceeded : VerdictOutcome.Warning,
            isExceeded ? "total-exceeded" : "total-warning",
            after,
            "year-amount",
            "千克",
            permit,
            isExceeded ? rule.Rule.Clause : $"{rule.Rule.Clause}；提示比例为平台设置",
            rule.Rule,
            working,
            [],
            sentence
        );
    }
}
