using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Holds the grounds of a penalty against the file. A ground that the file contradicts is refused, and one that only the officers assert goes before
/// the legal reviewer. The report and the decision test the rules; the check of the file does not, so that no decided case is asked afterwards.</summary>
internal sealed class GroundRules(
    FurtherBasis furtherBasis,
    Jurisdiction jurisdiction,
    SiteDataRule siteData,
    OneFine oneFine,
    ICrimeHints hints,
    Rulebook book
)
{
    public IEnumerable<Rule<Proposal>> Rules => AllRules.Select(rule => rule.When(Applies));

    private Rule<Proposal>[] AllRules =>
        [
            .. furtherBasis.Rules,
            .. PenaltyTerms.Rules,
            jurisdiction.Rule,
            .. LongerLimitation.Rules,
            .. UnlawfulGains.Rules,
            AssertedDefiance.Proven,
            HigherFine.Applied,
            new("act-twice", "认定为另一行为的，两案的违法事实或地点写有区别", HigherFine.Article, async it =>
                it.Penalty.Fine is not null && await oneFine.FindIndistinct(it.Case, it.Work.Cancellation) is { } other
                    ? $"本案与{other.Said}的违法事实和地点完全相同，不能再次罚款。如为另一行为，请先“认定违法事实”，写明地点、设施或时段的区别。"
                    : null
            ),
            .. GradeProof.ReportRules,
            siteData.Rule,
        ];

    /// <summary>What the legal reviewer has to check, a sentence for each.</summary>
    public async Task<IEnumerable<string>> ListDoubts(Proposal it) =>
        !Applies(it)
            ? []
            :
            [
                .. furtherBasis.ListDoubts(it),
                .. await jurisdiction.ListDoubts(it),
                .. LongerLimitation.ListDoubts(it),
                .. await UnlawfulGains.ListDoubts(it),
                .. AssertedDefiance.ListDoubts(it),
                .. HigherFine.ListDoubts(it, book),
                .. GradeProof.ListDoubts(it),
                .. await siteData.ListDoubts(it),
                .. await ListCrimeDoubts(it),
            ];

    private async Task<IEnumerable<string>> ListCrimeDoubts(Proposal it) =>
        await hints.DescribeDismissedHints(it.Case, it.Work.Cancellation) is { } dismissed ? [$"{dismissed}请核对该理由及其证明材料，不得以罚代刑。"] : [];

    // A daily fine takes its grounds from the case of the first fine.
    private static bool Applies(Proposal it) => it is { OnOwnReport: true, Case.Daily: null };
}
