using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>The comparison of a chosen basis with the other law: an old basis with the new law, or a new basis with the old law.</summary>
/// <param name="Options">The tiers of the other law that may correspond to the basis, as far as their conditions are met.</param>
/// <param name="Said">The result in a sentence.</param>
internal sealed record LawComparison(IReadOnlyList<LawCandidate> Options, string Said)
{
    /// <summary>The tier that the basis is compared with: the officer's choice, or else the tier of the same item with the highest fine.</summary>
    public LawCandidate? Other { get; init; }

    /// <summary>The options differ in their ranges, and nobody has chosen which applies.</summary>
    public bool Undecided { get; init; }

    /// <summary>The chosen law is not the one that applies, or one of the two does not punish the act.</summary>
    public bool OtherIsLighter { get; init; }

    /// <summary>No rule tells which law applies: the decision has to say why it takes this one, and legal review has to see it.</summary>
    public bool NeedsReason => Applies == LawApplied.ByReview;

    /// <summary>Which law holds, as far as the case is known.</summary>
    public LawApplied Applies { get; init; }

    /// <summary>Range and fine under the law of the day of the act; null where it had nothing for this act and party.</summary>
    public FineUnder? Old { get; init; }

    /// <summary>Range and fine under the new law.</summary>
    public FineUnder? New { get; init; }

    /// <summary>What each law provides besides the fine.</summary>
    public IReadOnlyList<Consequence> Consequences { get; init; } = [];

    /// <inheritdoc cref="LawOutcome.Only"/>
    public string? Only { get; init; }

    /// <summary>The other law's highest fine, if it is below that of the chosen basis; zero if the other law has no fine.</summary>
    public Money? Ceiling { get; init; }

    /// <summary>Conditions that would bring further tiers of the other law among the options.</summary>
    public IReadOnlyList<Aggravation> Conditions { get; init; } = [];

    /// <summary>Why a fine is more than the lighter law allows, or null.</summary>
    public string? CheckCeiling(Money? fine) =>
        fine > Ceiling
            ? (Ceiling == Money.Zero ? Said : $"罚款{fine}元超过了处罚较轻的{Other!.PenaltyLaw}规定的上限。它规定的最高额 {Ceiling?.InFigures()} 元。")
                + $"新旧法不同时，罚款不得重于较轻的一方（{OldOrLighter.Rule}）。请在调查阶段改选较轻的依据，或者在其幅度内重新裁量。"
            : null;
}

/// <param name="Range">Null while its base is not known.</param>
/// <param name="Fine">The fine for this case under that law; null while it is not known.</param>
internal sealed record FineUnder(FineRange? Range, Money? Fine);

/// <summary>What is to be imposed for one violation, as far as it is known.</summary>
/// <param name="Fine">Zero if the penalty has no fine; null before the assessment.</param>
/// <param name="Kinds">The kinds beside the fine.</param>
internal sealed record ImposedPenalty(Money? Fine, IReadOnlyList<string> Kinds)
{
    public static readonly ImposedPenalty Unknown = new(Fine: null, []);

    /// <summary>The assessment of the same facts under the other law; null if the fine did not come from a table.</summary>
    public OtherWeighing? Other { get; init; }

    /// <summary>Takes the values from the penalty or, without a penalty, from the assessment.</summary>
    public static ImposedPenalty Of(Violation one, Penalty? penalty)
    {
        if (penalty is null)
            return new(one.Assessment?.Confirmed, []) { Other = one.Assessment?.OtherLaw };
        var fine = penalty.FineFor(one.Number) ?? (penalty is { Fine: not null, Parts: null } ? null : Money.Zero);
        var kinds = penalty.Parts?.ElementAtOrDefault(one.Number - 1)?.Kinds
            ?? [.. penalty.Other, .. penalty.Warning ? [PenaltyKinds.Warning] : Array.Empty<string>()];
        return new(fine, kinds)
        {
            Other = one.Assessment is { OtherLaw: { } other } weighed && (weighed.Confirmed == fine || other.Fine is null) ? other : null,
        };
    }
}

/// <summary>Passes the bases of a case to <see cref="ChoiceOfLaw"/>, which implements the rule.</summary>
internal static class OldOrLighter
{
    public const string Rule = ChoiceOfLaw.Articles;

    /// <summary>A note for the user if the candidates belong to laws of different periods; otherwise null.</summary>
    public static string? Note(IReadOnlyList<LawCandidate> candidates, DateOnly actDay, DateOnly today)
    {
        var principle =
            $"行为终了于{BeijingTime.InChinese(actDay)}，原则上适用当时的法律；作出决定时法律已修改的，新法处罚较轻或者不认为是违法的适用新法（{Rule}）。";
        if (candidates.Any(c => c.InForceOnActDay) && candidates.Any(c => !c.InForceOnActDay))
            return principle;
        return candidates.FirstOrDefault(c => c.InForceOnActDay && c.ValidTo < today) is { } ended
            ? principle + ChoiceOfLaw.DescribeRepealed(ended.PenaltyLaw)
            : null;
    }

    /// <summary>A note for the user about an act that began under one law and ended under the next; otherwise null.</summary>
    public static string? DescribeContinuingAct(IReadOnlyList<LawCandidate> candidates, DateOnly actFrom) =>
        candidates.FirstOrDefault(c => c.TookEffectDuring(actFrom)) is { ValidFrom: { } since } newer
            ? $"违法行为始于{BeijingTime.InChinese(actFrom)}，持续到{newer.PenaltyLaw}施行（{BeijingTime.InChinese(since)}）以后，按行为终了时的法律列出候选"
                + (newer.Regime == "code" ? "（法释〔2026〕15号第8条）。" : "；这是执法实践的做法，请对照本省规定。")
            : null;

    /// <summary>Compares a choice with the other law; null if the law has not changed since the act.</summary>
    /// <param name="basis">The choice.</param>
    /// <param name="candidates">The candidates on the day of the decision.</param>
    /// <param name="party">Whom it is against.</param>
    /// <param name="defied">An order to rectify was not obeyed.</param>
    /// <param name="today">Beijing day of the decision.</param>
    /// <param name="imposed">What is weighed, proposed or decided under the choice.</param>
    public static LawComparison? Compare(
        LawChoice basis,
        IReadOnlyList<LawCandidate> candidates,
        Party party,
        bool defied,
        DateOnly today,
        ImposedPenalty imposed
    )
    {
        // If changed act dates have moved the act to the other side of the change of law, the basis has to be chosen again.
        if (candidates.FirstOrDefault(c => (c.Key, c.InForceOnActDay) == (basis.Chosen.Key, basis.Chosen.InForceOnActDay)) is not { } currentCandidate)
            return null;
        var facts = new ActFacts(InferActDay(candidates), today, party.PossibleForms())
        {
            Found = [.. Enum.GetValues<Aggravation>().Where(each => basis.MeetsCondition(each, defied))],
            Counted = basis.Counted,
            Compared = basis.Compared,
            Fine = imposed.Fine,
            OtherFine = imposed.Other is { Fine: { } fine } weighed ? (weighed.Key, fine) : null,
            TablesDiffer = imposed.Other is { Fine: null },
            Imposed = imposed.Kinds,
        };
        // The case keeps the range as it was chosen.
        var chosen = currentCandidate.ToProvision() with { Tier = currentCandidate.GetTier() with { Fine = basis.Chosen.GetTier().Fine } };
        if (ChoiceOfLaw.Decide(chosen, [.. candidates.Select(c => c.ToProvision())], facts) is not { } outcome)
            return null;
        var (chosenSide, otherSide) = currentCandidate.InForceOnActDay ? (outcome.Old!, outcome.New) : (outcome.New!, outcome.Old);
        var other = candidates.FirstOrDefault(c => c.Key == otherSide?.Provision.Key);
        // A fine for each unit has no highest amount while the number is not known.
        var hasCeiling = chosenSide.Range is not null && (other?.FineBaseName() is null || basis.Counted is not null);
        return new([.. candidates.Where(c => outcome.Options.Any(option => option.Key == c.Key))], outcome.Said)
        {
            Other = other,
            Applies = outcome.Applies,
            OtherIsLighter = outcome.Applies == LawApplied.Neither || outcome.Applies == (currentCandidate.InForceOnActDay ? LawApplied.New : LawApplied.Old),
            Old = ToFineUnder(outcome.Old),
            New = ToFineUnder(outcome.New),
            Consequences = outcome.Consequences,
            Only = outcome.Only,
            Undecided = outcome.Undecided,
            Conditions = outcome.Conditions,
            Ceiling = hasCeiling && otherSide?.Range?.Max < (chosenSide.Range!.Max ?? Money.Unlimited) ? otherSide.Range.Max : null,
        };

        static FineUnder? ToFineUnder(LawSide? side) => side is null ? null : new(side.Range, side.Fine);
    }

    /// <summary>The tiers of the other law that punish the same act as a candidate, whatever their conditions and parties.</summary>
    public static List<LawCandidate> ListCounterparts(LawCandidate one, IReadOnlyList<LawCandidate> candidates)
    {
        var keys = one.ToProvision()
            .FindCounterparts([.. candidates.Select(c => c.ToProvision())], InferActDay([one, .. candidates]))
            .Select(each => each.Key)
            .ToHashSet();
        return [.. candidates.Where(c => keys.Contains(c.Key))];
    }

    // Stored candidates record whether they were in force on the day of the act, but not the day itself. This returns a day that divides them in the same way.
    private static DateOnly InferActDay(IEnumerable<LawCandidate> candidates) =>
        candidates.Where(c => c.InForceOnActDay).Max(c => c.ValidFrom) ?? DateOnly.MinValue;
}
