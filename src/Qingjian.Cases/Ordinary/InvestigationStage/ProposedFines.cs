using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>分别裁量、合并处罚: each violation has its own fine within its own range, and the party owes their sum.</summary>
internal static class ProposedFines
{
    /// <summary>The rules on what must be assessed before these kinds of penalty are proposed.</summary>
    public static readonly Rule<(Penalty Kinds, bool WithFine, Case Case, IReadOnlyList<CaseGround> Grounds)>[] Rules =
    [
        new("no-assessment", "建议罚款的，每项违法行为都已裁量", "生态环境行政处罚办法第四十一条", it =>
            it.WithFine && it.Case.Violations().FirstOrDefault(one => LacksAssessment(it.Case, one, it.Grounds)) is { } one
                ? it.Case.PrefixViolation(one.Number, NoAssessment)
                : null
        ),
        new("ground-pardons", "没有认定应当不予处罚的情形", "行政处罚法第三十三条", it =>
            (it.WithFine || !it.Kinds.IsNone()) && it.Case.Violations().All(one => ListPardons(one, it.Grounds).Any(each => each.Kind == LeniencyKind.Shall))
                ? AssessFine.CheckNotPardoned(it.Grounds)
                : null
        ),
        new(
            "no-assessment",
            "建议罚款的，至少有一项违法行为作了裁量",
            "生态环境行政处罚办法第四十一条",
            it => it.WithFine && it.Case.Violations().All(one => one.Assessment is null),
            NoAssessment
        ),
    ];

    private const string NoAssessment = "尚未作裁量，不能建议罚款。请先在“裁量”中计算并确认数额。";

    /// <summary>Adds the assessed fines to the penalty.</summary>
    public static Penalty ApplyFines(Penalty kinds, bool withFine, Case caseFile, IReadOnlyList<CaseGround> grounds)
    {
        var violations = caseFile.Violations();
        return kinds with
        {
            Fine = withFine ? violations.Sum(one => one.Assessment?.Confirmed ?? Money.Zero) : null,
            Parts = violations.Count == 1 || (!withFine && kinds.IsNone()) ? null : [.. violations.Select(ToPart)],
        };

        PenaltyPart ToPart(Violation one) =>
            new(
                withFine ? one.Assessment?.Confirmed : null,
                IsSpared(caseFile, one, grounds) ? string.Join('；', ListPardons(one, grounds).Select(each => each.Describe())) : null
            );
    }

    private static IEnumerable<CaseGround> ListPardons(Violation one, IEnumerable<CaseGround> grounds) =>
        grounds.Where(each => each.Violation == one.Number && each.IsPardon() && each.ItemId != CaseGround.Unlisted);

    // One of several violations is not punished if it has no assessment and meets a pardon item.
    private static bool IsSpared(Case caseFile, Violation one, IEnumerable<CaseGround> grounds) =>
        caseFile.Further.Count > 0 && one.Assessment is null && ListPardons(one, grounds).Any();

    private static bool LacksAssessment(Case caseFile, Violation one, IEnumerable<CaseGround> grounds) =>
        one.Assessment is null
        && (
            caseFile.Further.Count == 0
            || !(
                one.CarriesNoFine()
                || one.Law?.Chosen.GetTier().Fine is { Order: Ordered.May }
                || IsSpared(caseFile, one, grounds)
                || caseFile.Party.IsChildOn(one.ActTo)
            )
        );

    /// <summary>Applies the fines that the head decides to the notified penalty. Each fine may only stay or fall, and not below its range.</summary>
    /// <param name="fine">In yuan, for a case with one violation; null keeps the notified amount.</param>
    /// <param name="fines">The fine for each of several violations, in their order; null keeps the notified amount.</param>
    public static Outcome<Penalty> ApplyDecidedFines(Penalty notified, Money? fine, IReadOnlyList<Money?>? fines)
    {
        if (notified.Parts is not { } parts)
            return fines is null
                ? notified with
                {
                    Fine = fine ?? notified.Fine,
                }
                : Refusal.OfField("fine-parts", "fines", "本案只有一项违法行为，请填写罚款数额。");
        if (fines is not null && fines.Count != parts.Count)
            return Refusal.OfField("fine-parts", "fines", $"本案有{parts.Count}项违法行为，请按顺序逐项填写罚款数额。");
        List<PenaltyPart> decidedParts = [.. parts.Select((part, at) => part with { Fine = fines?[at] ?? part.Fine })];
        Money? sum = decidedParts.Exists(part => part.Fine is not null) ? decidedParts.Sum(part => part.Fine ?? Money.Zero) : null;
        return fine is null || fine == sum
            ? notified with
            {
                Fine = sum,
                Parts = decidedParts,
            }
            : Refusal.OfField("fine-parts", "fines", "多项违法行为分别裁量，如需改变罚款数额，请逐项填写。");
    }
}
