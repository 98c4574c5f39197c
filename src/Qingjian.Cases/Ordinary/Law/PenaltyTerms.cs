using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>履行方式和期限 of the penalties that are not paid in money (处罚法 art 59).</summary>
internal static partial class PenaltyTerms
{
    private const string Article = "行政处罚法第五十九条";

    private const string Suspension = "暂扣许可证件",
        Revocation = "吊销许可证件",
        Downgrade = "降低资质等级",
        Halt = "责令停产停业";

    public const string Demolition = "责令限期拆除";

    // The time to hand in goods or a licence, where the report names none. It is as long as the time to pay a fine; this project set it.
    private const int UsualDays = 15;

    private static readonly string[] Bans = ["限制从业", "禁止从业", "一定时期内不得申请行政许可"];

    public static readonly Rule<Proposal>[] Rules =
    [
        new("penalty-period", "暂扣许可证件、限制或禁止从业、不得申请行政许可的，写明期限", Article, CheckPeriod) { Field = "period" },
        new(
            "penalty-days",
            "责令限期拆除的，写明拆除的期限",
            Article,
            it => it.Penalty.HasKind(Demolition) && it.Penalty.WithinDays is null,
            "责令限期拆除须有期限。请填写履行期限的日数。"
        )
        {
            Field = "withinDays",
        },
    ];

    [GeneratedRegex("^(?:终身|长期|(?:[1-9][0-9]{0,2}|[一二两三四五六七八九十半]{1,3})(?:日|天|个月|年))$")]
    private static partial Regex PeriodPattern { get; }

    [GeneratedRegex("^(?<count>[0-9]{1,3}|[一二两三四五六七八九十百]{1,5}|半)(?<unit>日|天|个月|年)$")]
    private static partial Regex LengthPattern { get; }

    /// <summary>The length of a period such as 六个月 in days, only to compare it with another; null for other words.</summary>
    public static decimal? MeasurePeriod(string? period)
    {
        const int monthDays = 30,
            yearDays = 12 * monthDays;
        if (period is "终身" or "长期")
            return decimal.MaxValue;
        if (LengthPattern.Match(period ?? "") is not { Success: true } match)
            return null;
        var words = match.Groups["count"].Value;
        var count =
            words == "半" ? 0.5m
            : int.TryParse(words, CultureInfo.InvariantCulture, out var digits) ? digits
            : ChineseNumber.Read(words.Replace('两', '二'));
        return count
            * match.Groups["unit"].Value switch
            {
                "年" => yearDays,
                "个月" => monthDays,
                _ => 1,
            };
    }

    /// <summary>The penalty with the typed period and days, as far as one of its kinds has them.</summary>
    public static Penalty WithTerms(Case caseFile, Penalty penalty, string? period, int? withinDays)
    {
        var isHandedIn = penalty.Other.Any(kind => kind is PenaltyKinds.Goods or Suspension or Revocation or Downgrade);
        return penalty with
        {
            Period = penalty.Other.Any(kind => TakesPeriod(kind, caseFile.PunishedViolations(penalty))) ? UserInput.Optional(period) : null,
            WithinDays =
                penalty.HasKind(Demolition) ? withinDays
                : isHandedIn ? withinDays ?? UsualDays
                : null,
        };
    }

    /// <summary>The period that follows a kind in a list of penalties, such as （期限六个月）; empty for a kind without one.</summary>
    public static string FormatPeriod(Penalty penalty, string kind, IReadOnlyList<Violation> punished) =>
        penalty.Period is { } period && TakesPeriod(kind, punished) ? $"（期限{period}）" : "";

    /// <summary>A sentence on how and by when each such penalty is performed.</summary>
    public static IEnumerable<string> DescribePerformance(Penalty penalty)
    {
        var (limit, period) = ($"限于收到本决定书之日起{penalty.WithinDays ?? UsualDays}日内", penalty.Period);
        return penalty
            .Other.Select(kind =>
                kind switch
                {
                    PenaltyKinds.Goods => $"没收的财物，{limit}交至我局；已被查封、扣押的，由我局直接没收。",
                    Suspension =>
                        $"{limit}将{penalty.Licence}交至我局。暂扣期限{period}，自本决定书送达之日起计算，期满后发还；暂扣期间不得从事该证件许可的活动。",
                    Revocation => $"自本决定书送达之日起，不得从事被吊销的证件许可的活动；{limit}将{penalty.Licence}交至我局。",
                    Downgrade => $"自本决定书送达之日起，不得按原资质等级从事活动；{limit}到我局办理资质证书的变更。",
                    Demolition => $"{limit}自行拆除完毕，并报告我局。",
                    Halt => $"自本决定书送达之日起停止相应的生产经营活动，{(period is null ? "直至违法行为改正" : $"期限{period}")}。",
                    "责令关闭" => "自本决定书送达之日起关闭，不得继续生产经营。",
                    _ when Bans.Contains(kind) => $"{kind}自本决定书送达之日起执行。",
                    _ => null,
                }
            )
            .OfType<string>();
    }

    // A ban that the catalogue words has the period of its article, or none.
    private static bool TakesPeriod(string kind, IReadOnlyList<Violation> punished) =>
        kind is Suspension or Halt || (Bans.Contains(kind) && BasisText.FormatKind(kind, punished) == kind);

    private static string? CheckPeriod(Proposal it)
    {
        if (it.Penalty.Period is { } period)
            return PeriodPattern.IsMatch(period) && !(period is "终身" or "长期" && it.Penalty.Other.Any(kind => kind is Suspension or Halt))
                ? null
                : "期限须是确定的时间。请按“一个月”“一年”的形式填写。";
        return it.Penalty.Other.FirstOrDefault(kind => kind != Halt && TakesPeriod(kind, it.Case.PunishedViolations(it.Penalty))) is { } timed
            ? $"{timed}须有期限。请按条文填写，例如“一年”；条文禁止从业而未规定期限时，填“长期”。"
            : null;
    }
}
