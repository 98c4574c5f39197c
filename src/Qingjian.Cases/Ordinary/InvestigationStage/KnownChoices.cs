using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>Keeps the grades of a discretion table in agreement with the case file.</summary>
internal static class KnownChoices
{
    public static readonly Rule<(DiscretionTable Table, IReadOnlyList<AssessFine.Choice> Choices, IReadOnlyList<Known> Known)> Agree = new(
        "factor-contradicted",
        "所选的裁量档次与案卷记载的事实一致",
        "生态环境行政处罚办法第四十一条",
        it => it.Table.Factors.Select(factor => FindContradiction(factor, it.Choices, it.Known)).OfType<string>().FirstOrDefault()
    )
    {
        Field = "choices",
    };

    /// <summary>Adds the grade that the file gives to each factor for which nothing was chosen.</summary>
    public static IReadOnlyList<AssessFine.Choice> Fill(DiscretionTable table, IReadOnlyList<AssessFine.Choice> choices, IReadOnlyList<Known> known) =>
        [
            .. choices,
            .. from factor in table.Factors
            where choices.All(choice => choice.FactorId != factor.Id)
            let found = Known.FindGrade(factor, known)
            where found is not null
            select new AssessFine.Choice(factor.Id, found!.Value.Grade.Id, []),
        ];

    private static string? FindContradiction(DiscretionFactor factor, IReadOnlyList<AssessFine.Choice> choices, IReadOnlyList<Known> known)
    {
        if (Known.FindGrade(factor, known) is not var (grade, fact))
            return null;
        var chosen = choices.Where(choice => choice.FactorId == factor.Id).ToList();
        // A factor may have several grades that add up, of which the file decides only one.
        if (chosen.Exists(choice => choice.OptionId == grade.Id) && (factor.Sums || chosen.Count == 1))
            return null;
        var conflict = $"“{factor.Name}”与案卷不符：案卷记载{fact.Said}，应选“{grade.Text}”。";
        var isMilder = !factor.Options.Any(option => chosen.Exists(choice => choice.OptionId == option.Id) && !option.IsMilderThan(grade));
        return fact.Fact switch
        {
            KnownFact.Multiple or KnownFact.Decibels or KnownFact.FirstClass => $"{conflict}如案卷有误，请先更正监测结果或违法事实。",
            KnownFact.Days => $"{conflict}如起止日期有误，请先“认定违法事实”。",
            KnownFact.Repeats or KnownFact.Complaints when isMilder => conflict,
            // The bureau may know more than this program does about the other facts.
            _ => chosen.Exists(choice => choice.EvidenceIds.Count > 0) ? null : $"{conflict}如另有证据，请在该项旁选择证据。",
        };
    }
}
