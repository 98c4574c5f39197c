using System.Text.RegularExpressions;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Proofreading.Reading;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Checks that a decision finds the violation, and that a paper imposes the confiscation which its article orders.</summary>
internal static partial class OperativeCheck
{
    // The name of a case may keep the word, as in 涉嫌违反……一案.
    [GeneratedRegex("(?<=行为,?已?)涉嫌(?:违反|构成)(?![^。]{0,60}(?:一案|犯罪|罪))")]
    private static partial Regex Suspicion { get; }

    public static void Run(Proof proof, List<ChargeInLaw> charges)
    {
        if (proof.IsDecision && Suspicion.Match(proof.Text.Plain) is { Success: true } suspicion)
            proof.Add(
                new("only-suspected", FindingGrade.Defect, "决定书只写“涉嫌”", "处罚决定应当认定违法事实。如已经查清，请删去“涉嫌”；未查清的，不得处罚。")
                {
                    Marks = [proof.Mark(new TextMatch<string>(suspicion.Value, suspicion.Index, suspicion.Index + suspicion.Length))],
                    Quotes = [proof.Quote($"{Proof.PenaltyLaw}第40条")],
                }
            );
        foreach (var charge in charges.Where(charge => charge.Meant.Count > 0 && !proof.Reading.Daily))
            CheckConfiscation(proof, charge);
    }

    // A paper that speaks of gains or of confiscating at all has considered them.
    private static void CheckConfiscation(Proof proof, ChargeInLaw charge)
    {
        var ordered = charge.Meant.Select(ListOrderedConfiscations).Aggregate(Enumerable.Intersect).ToList();
        if (ordered.Count == 0 || ordered.Intersect(proof.Reading.Others).Any() || proof.Text.Has("没收") || proof.Text.Has("违法所得"))
            return;
        var kinds = string.Join('、', ordered);
        proof.AddMissing(
            new(
                "confiscation-missing",
                FindingGrade.Doubt,
                $"没有{kinds}",
                $"所引罚则规定应当{kinds}，文中未提到。请查阅案卷中是否查明；查明没有的，应当写明。"
            )
            {
                Quotes = [proof.Quote(charge.Meant[0].Penalty[0], "没收", ArticleCheck.WordingDayOf(proof, charge, charge.Meant[0].Penalty[0]))],
            },
            proof.Scan.Operative.End,
            kinds
        );
    }

    private static IEnumerable<string> ListOrderedConfiscations(MeantTier meant) =>
        from further in meant.Tier.Further
        where further is { Order: Ordered.Shall, If: null, When: null, By: null, Kinds.Count: 1 }
        where further.Kinds[0].StartsWith("没收", StringComparison.Ordinal)
        select further.Kinds[0];
}
