using Qingjian.Cases.Ordinary.HeldEvidence;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Previews the consequences of a tier while the officer is still choosing. Nothing is stored.</summary>
internal static class CheckBasis
{
    /// <param name="Counts">The base from which the tier's fine, or the other law's fine, is calculated; null if both state fixed amounts.</param>
    /// <param name="Conditions">Aggravations, other than the tier's own, on which a further penalty, detention or a tier of the other law depends.</param>
    /// <param name="Comparison">Null where the law has not changed since the act.</param>
    internal sealed record Outlook(string? Counts, IReadOnlyList<Aggravation> Conditions, LawComparison? Comparison)
    {
        /// <summary>Why the bureau cannot punish under it; null where it can.</summary>
        public string? Powerless { get; init; }

        /// <summary>The base in yuan that the record states; null where it states none.</summary>
        public decimal? Recorded { get; init; }
    }

    /// <param name="found">Aggravations as the form sends them, joined by commas.</param>
    public static async Task<Outcome<Outlook>> Handle(
        [ById<MattersDb>] Case caseFile,
        string key,
        int? violation,
        decimal? counted,
        string? compared,
        string? found,
        MattersDb db,
        CaseLaw law,
        RecordFindings findings,
        CancellationToken ct
    )
    {
        if (!caseFile.FindViolation(violation).Try(out var one, out var why))
            return why;
        one = law.MoveToCauseOf(one, key);
        var candidates = law.ListCandidates(caseFile, one, db.Today);
        if (candidates.FirstOrDefault(c => c.Key == key) is not { } chosen)
            return Refusal.OfField("no-candidate", "key", "所选依据不在候选范围内，请刷新后重新选择。");
        var recorded = RecordFinding.FindFineBase(await findings.ListForViolation(caseFile, one, ct), chosen, candidates);
        var basis = new LawChoice(chosen, candidates, "", "", db.Now)
        {
            Counted = counted is > 0 and < 1_000_000_000_000 ? counted : recorded,
            Compared = compared,
            Found = [.. Enum.GetValues<Aggravation>().Where(each => found?.Split(',').Contains($"{each}", StringComparer.OrdinalIgnoreCase) == true)],
        };
        var imposed = one.Law?.Chosen.Key == key && one.Law.Range() == basis.Range() ? ImposedPenalty.Of(one, penalty: null) : ImposedPenalty.Unknown;
        var (tier, comparison) = (chosen.GetTier(), OldOrLighter.Compare(basis, candidates, caseFile.Party, caseFile.HasDefiedOrder(), db.Today, imposed));
        var conditions = tier
            .Further.Where(each => !basis.MeetsCondition(each, defied: false) || each.If is not Aggravation.Other || basis.Found.Contains(Aggravation.Other))
            .Select(each => each.If)
            .Append(tier.Persons?.If)
            .Concat(chosen.Detention?.Select(each => each.If) ?? [])
            .OfType<Aggravation>()
            .Union(comparison?.Conditions ?? [])
            .Where(each => each != tier.If && (each != Aggravation.Defied || !caseFile.HasDefiedOrder()));
        var powerFault = law.CheckOwnPower(chosen, caseFile.Agency.Division, db.Today) ?? law.CheckAssignment(chosen, caseFile.Division, db.Today)?.Message;
        return new Outlook(chosen.FineBaseName() ?? comparison?.Other?.FineBaseName(), [.. conditions.Order()], comparison)
        {
            Powerless = powerFault,
            Recorded = recorded,
        };
    }
}
