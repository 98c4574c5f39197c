using Qingjian.Hj212;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Registry.Contract;
using ILawInForce = Qingjian.Monitoring.Contract.ILawInForce;
using LimitPeriod = Qingjian.Registry.Contract.LimitPeriod;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Supervision.Sources;

/// <summary>Answers Registry from the factor catalogue of HJ 212 and the rulebook.</summary>
internal sealed class SourceRules(ILawInForce law) : ISourceRules
{
    // Codes whose last two digits are a device number (e101xx) are entered with the number, so they are not offered in the list.
    private readonly List<KnownFactor> factors =
    [
        .. Pollutants
            .All.Where(p => p.Code.Length > 0 && !p.Code.EndsWith("xx", StringComparison.Ordinal))
            .DistinctBy(p => p.Code)
            .Select(p => new KnownFactor(p.Code, p.NameZh, MediumOf(p.Medium), p.Unit == "degC" ? "℃" : p.Unit, p.Decimals ?? 2)),
    ];

    public IReadOnlyList<KnownFactor> Factors => factors;

    public KnownFactor? FindFactor(string code) =>
        Pollutants.Find(code) is { } found
            ? new(code, found.NameZh, MediumOf(found.Medium), found.Unit == "degC" ? "℃" : found.Unit, found.Decimals ?? 2)
            : null;

    // A logger's 铜 is the factor of that name, so another name that HJ 212 gives to a factor of its own is left out.
    public IReadOnlyList<string> ListOtherNames(string code) =>
        [.. law.Book.FactorOn(code, DateOnly.MaxValue)?.OtherNames.Except(factors.Select(factor => factor.Name)).Select(UserInput.NameKey) ?? []];

    public KnownFactor? FindFactorOfStandards(string name, Medium medium) =>
        law.Book.FindFactor(name, medium, DateOnly.MaxValue) is { } found ? new(found.Code, found.Name, medium, found.Unit, found.Decimals) : null;

    public bool AreComparable(string unit, string other) => Units.FindRatio(NormaliseUnit(unit), NormaliseUnit(other)) is not null;

    public IReadOnlyList<KnownStandard> StandardsOn(DateOnly day) =>
        [
            .. law
                .Book.StandardsOn(day)
                .Select(s => new KnownStandard(
                    s.Rule.Id,
                    s.Rule.Title,
                    [
                        .. s
                            .Categories.Where(c => !c.IsShared)
                            .Select(c => new KnownCategory(
                                c.Name,
                                c.Medium,
                                c.ForExisting switch
                                {
                                    true => UnitAge.Existing,
                                    false => UnitAge.New,
                                    null => null,
                                }
                            )),
                    ]
                )
                {
                    Changed = law.Book.DescribeChanges(s.Rule),
                    Replaced = law.Book.ChangesSince(s.Rule).Any(change => change.Replaced),
                }),
        ];

    public IReadOnlyList<ShownLimit> LimitsOf(OutletDuties duties)
    {
        ArgumentNullException.ThrowIfNull(duties);
        var limits = duties
            .Standards.GroupBy(s => s.Units)
            .SelectMany(group => law.Book.LimitsFor(LimitQuestion.BuildRequest(duties, group), duties.Day).Limits)
            .Concat(law.Book.LimitsFor(LimitQuestion.BuildRequest(duties, []), duties.Day).Limits)
            .Where(limit => limit.Authority != LimitAuthority.Permit)
            .Select(limit => new ShownLimit(
                limit.Pollutant,
                (LimitPeriod)((int)limit.Period - 1),
                limit.Text,
                limit.Unit,
                limit.Name,
                limit.IsBinding,
                limit.Rule?.Trust.Word()
            ));
        var ownLimits = duties.OwnLimits.Select(limit => new ShownLimit(
            limit.Code,
            limit.Period,
            LimitRequests.FormatLimit(limit),
            limit.Unit,
            limit.Reference,
            limit.Basis != LimitBasis.Commitment,
            Trust: null
        ));
        return [.. ownLimits.Concat(limits).OrderBy(l => l.Code, StringComparer.Ordinal).ThenBy(l => l.Period)];
    }

    private static string NormaliseUnit(string unit) => unit is "℃" or "degC" ? "degC" : unit;

    private static Medium? MediumOf(Hj212.Medium medium) =>
        medium switch
        {
            Hj212.Medium.Water => Medium.Water,
            Hj212.Medium.Air => Medium.Air,
            _ => null,
        };
}
