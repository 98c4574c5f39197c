using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Asks <see cref="ChoiceOfLaw"/> whether the paper applies the right one of an old and a new law.</summary>
internal static class OldAndNewCheck
{
    private const string Point = "新旧法律的选择";

    public static void Run(Proof proof, ChargeInLaw charge)
    {
        if (charge.ActOn is not { } act)
        {
            proof.AddUnchecked(Point, $"未识别到行为或检查的日期，{Proof.FillInHint}");
            return;
        }
        if (charge.Meant.TrueForAll(each => each.Row.ValidTo < act))
        {
            Add(
                proof,
                charge,
                FindingGrade.Doubt,
                "所引罚则已被新法取代",
                $"案由库中，这一罚则只用于{BeijingTime.InChinese(charge.Meant.Max(each => each.Row.ValidTo)!.Value)}以前的行为。{LawInForceCheck.DescribeReplacement(proof, charge)}"
            );
            return;
        }
        var fine = charge.Read.Fine ?? (proof.Reading is { Charges.Count: 1, Parts.Count: 0, Daily: false } ? proof.Reading.Fine : null);
        var facts = new ActFacts(act, proof.Day, FineCheck.PossiblePartyForms(proof.Reading))
        {
            Fine = fine,
            Counted = charge.Read.Counted,
            Imposed = proof.Reading.Others,
        };
        var tiers = charge.Meant.FindAll(each => !(each.Row.ValidTo < act));
        var fitting = tiers.FindAll(each =>
            facts.Party.Any(each.Tier.Fits)
            && (fine is null || each.Tier.Fine?.CalculateRange(facts.Counted) is not { } range || (fine >= range.Min && !(fine > range.Max)))
        );
        var outcomes = (fitting.Count > 0 ? fitting : tiers)
            .Select(each =>
                (
                    Old: each.Row.HoldsOn(act),
                    Outcome: ChoiceOfLaw.Decide(Provision.Of(each.Row, each.Tier), proof.Catalogue.Provisions(each.Row.Code, act, proof.Day), facts)
                )
            )
            .ToList();
        // The articles may cover several acts; it is enough that the paper is right for one of them.
        if (outcomes.Exists(each => each.Outcome is null || each.Outcome.Applies == (each.Old ? LawApplied.Old : LawApplied.New)))
        {
            proof.AddCompared(Point);
            return;
        }
        var (old, outcome) = outcomes.OrderBy(each => IsCertain(proof, each.Outcome!)).ThenBy(each => each.Outcome!.Applies == LawApplied.Neither).First();
        var other = old ? outcome!.New : outcome!.Old;
        var says =
            $"行为终了于{BeijingTime.InChinese(act)}，此后法律有变化。{outcome.Said}"
            + (other is null ? "" : $"{(old ? "新法" : "行为时")}的罚则是{CitationMatching.ParsePlaces(other.Provision.Penalty).InChinese()}。");
        // The fine on a responsible person has ranges of its own, which the tiers of the firm do not show.
        var ofPerson = proof.Reading.Form == PartyForm.NaturalPerson && tiers.Exists(each => each.Tier.Persons is not null);
        if (IsCertain(proof, outcome) && !charge.ActInDoubt && !ofPerson && !proof.Reading.Daily)
            Add(
                proof,
                charge,
                FindingGrade.Grave,
                outcome.Applies == LawApplied.Neither ? "新旧法律中有一部不处罚该行为"
                    : old ? "应当适用较轻的新法"
                    : "应当适用行为时的法律",
                says
            );
        else
            Add(proof, charge, FindingGrade.Doubt, "新旧法律的选择须再核对", $"{says}请查阅案卷中行为终了的日期和比较新旧法的理由。");
    }

    // A paper that compares the laws itself has weighed the facts under both, which cannot be repeated from its text unless the ranges are the same.
    private static bool IsCertain(Proof proof, LawOutcome outcome) =>
        outcome is { Undecided: false, Conditions.Count: 0, Applies: LawApplied.Old or LawApplied.New or LawApplied.Neither }
        && (outcome.Applies == LawApplied.Neither || outcome.Old?.Range == outcome.New?.Range || !HasOwnComparison(proof));

    private static bool HasOwnComparison(Proof proof) =>
        proof.Text.Has("从旧兼从轻")
        || CitationMatching.ParsePlaces(ChoiceOfLaw.Articles.Replace('、', '；')).Any(rule => proof.Scan.Cited.Any(each => each.Places.Any(rule.SameArticle)));

    private static void Add(Proof proof, ChargeInLaw charge, FindingGrade grade, string title, string says) =>
        proof.Add(
            new("old-or-new-law", grade, title, says)
            {
                Marks = [.. proof.Marks(charge.Penalty), .. proof.Marks(charge.ActOn)],
                Quotes = [proof.Quote($"{Proof.PenaltyLaw}第37条")],
            }
        );
}
