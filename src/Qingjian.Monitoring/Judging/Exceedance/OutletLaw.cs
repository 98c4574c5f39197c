using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>The law of one outlet on one day, and which of its factors it judges.</summary>
/// <param name="Duties">What Registry knows of the outlet on the day.</param>
/// <param name="Rules">The rules in force.</param>
/// <param name="Factors">Factors that have a limit for automatic data.</param>
internal sealed record OutletLaw(OutletDuties Duties, DayRules Rules, IReadOnlyList<OutletFactor> Factors)
{
    /// <summary>Chinese name of what is judged under a code.</summary>
    public string NameOf(string code) => DayFinding.NameOf(code) ?? Rules.Factors(code)?.Name ?? code;

    /// <summary>Whether the values of a code are judged.</summary>
    public bool Judges(string code) => Factors.Any(factor => factor.Code == code);

    /// <summary>Null when no rule of data validity holds on the day, or nothing of the outlet is limited.</summary>
    public static OutletLaw? Of(Rulebook book, OutletDuties duties, DateOnly? rulesOf = null)
    {
        if (!book.RulesOn(ToLimitRequest(duties), rulesOf ?? duties.Day).Try(out var rules, out _))
            return null;
        var factors = duties.Factors.Where(factor => rules.Limits.Limits.Any(limit => limit.Pollutant == factor.Code && !limit.ManualOnly)).ToList();
        return factors.Count == 0 ? null : new(duties, rules, factors);
    }

    /// <summary>Converts Registry's data on the outlet into the request that the rulebook takes.</summary>
    public static LimitRequest ToLimitRequest(OutletDuties duties) =>
        new(
            duties.Outlet.Medium,
            [
                .. duties.Standards.Select(standard => new LimitSetName(
                    standard.StandardNo,
                    standard.Category,
                    standard.Units == UnitAge.Existing ? SourceAge.Existing : SourceAge.New
                )),
            ]
        )
        {
            BuiltOn = duties.Outlet.BuiltOn,
            Division = duties.Outlet.Division,
            Traits = duties.Outlet.Traits,
            Permit =
            [
                .. duties.OwnLimits.Select(limit => new PermitLimit(
                    limit.Reference,
                    limit.Code,
                    ToJudgementPeriod(limit.Period),
                    FormatLimit(limit),
                    limit.Unit,
                    limit.From,
                    limit.Until,
                    duties.Outlet.Medium == Medium.Air ? duties.Outlet.ReferenceOxygen : null,
                    ToAuthority(limit.Basis)
                )),
            ],
        };

    private static Judgement.Limits.LimitPeriod ToJudgementPeriod(Registry.Contract.LimitPeriod period) =>
        period switch
        {
            Registry.Contract.LimitPeriod.Hour => Judgement.Limits.LimitPeriod.Hour,
            Registry.Contract.LimitPeriod.Day => Judgement.Limits.LimitPeriod.Day,
            _ => Judgement.Limits.LimitPeriod.Instant,
        };

    private static LimitAuthority ToAuthority(LimitBasis basis) =>
        basis switch
        {
            LimitBasis.Permit => LimitAuthority.Permit,
            LimitBasis.Local => LimitAuthority.Local,
            _ => LimitAuthority.Policy,
        };

    /// <summary>The bound as a permit writes it: 50, or 6-9.</summary>
    public static string FormatLimit(OwnLimit limit) =>
        limit.Lower is { } low
            ? string.Create(CultureInfo.InvariantCulture, $"{low}-{limit.Upper}")
            : (limit.Upper ?? 0).ToString(CultureInfo.InvariantCulture);
}
