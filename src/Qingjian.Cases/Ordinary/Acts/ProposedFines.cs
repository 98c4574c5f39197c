using Qingjian.Judgement;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>分别裁量、合并处罚: each violation has its own fine within its own range, and the party owes their sum.</summary>
internal static class ProposedFines
{
    /// <summary>The penalty with the fines as they were weighed. An unweighed one of several that meets an item of pardon goes free.</summary>
    public static Outcome<Penalty> With(Penalty kinds, bool withFine, Case file, IReadOnlyList<CaseGround> grounds)
    {
        var (all, punishes) = (file.Violations(), kinds.Warning || withFine || kinds.Other.Count > 0);
        var pardons = grounds.Where(each => each.Pardons() && each.ItemId != CaseGround.Unlisted).ToLookup(each => each.Violation);
        var spared = all.Count == 1 ? [] : all.Where(one => one.Assessment is null && pardons.Contains(one.Number)).ToList();
        if (withFine && file.RefusedForOne(one => Unweighed(one) ? NoAssessment : null) is { } unweighed)
            return unweighed;
        if (punishes && all.All(one => pardons[one.Number].Any(each => each.Kind == LeniencyKind.Shall)))
            return AssessFine.Pardoned(grounds)!;
        if (withFine && all.All(one => one.Assessment is null))
            return NoAssessment;
        return kinds with
        {
            Fine = withFine ? all.Sum(one => one.Assessment?.Confirmed) : null,
            Parts = all.Count == 1 || !punishes ? null : [.. all.Select(Part)],
        };

        bool Unweighed(Violation one) => one.Assessment is null && (all.Count == 1 || !(one.Unfined() || FineIsOptional(one) || spared.Contains(one)));

        static bool FineIsOptional(Violation one) => one.Law?.Chosen.Terms().Fine is { Order: Ordered.May };

        PenaltyPart Part(Violation one) =>
            new(withFine ? one.Assessment?.Confirmed : null, spared.Contains(one) ? string.Join('；', pardons[one.Number].Select(each => each.Said())) : null);
    }

    /// <summary>The penalty that was told with the fines that the head decides on; each may only stay or fall, and not below its range.</summary>
    /// <param name="fine">Yuan, for a case with one violation; null keeps what was told.</param>
    /// <param name="fines">The same for each of several, in their order.</param>
    public static Outcome<Penalty> Decided(Penalty told, decimal? fine, IReadOnlyList<decimal?>? fines)
    {
        if (told.Parts is not { } parts)
            return fines is null ? told with { Fine = fine ?? told.Fine } : Refusal.OfField("fine-parts", "fines", "本案只有一项违法行为，请填写罚款数额。");
        if (fines is not null && fines.Count != parts.Count)
            return Refusal.OfField("fine-parts", "fines", $"本案有{parts.Count}项违法行为，请按顺序逐项填写罚款数额。");
        List<PenaltyPart> decided = [.. parts.Select((part, at) => part with { Fine = fines?[at] ?? part.Fine })];
        var sum = decided.Exists(part => part.Fine is not null) ? decided.Sum(part => part.Fine) : null;
        return fine is null || fine == sum
            ? told with
            {
                Fine = sum,
                Parts = decided,
            }
            : Refusal.OfField("fine-parts", "fines", "多项违法行为分别裁量，改变罚款数额的，请逐项填写。");
    }

    private static Refusal NoAssessment =>
        Refusal.Of("no-assessment", "尚未作裁量，不能建议罚款（生态环境行政处罚办法第四十一条）。请先在“裁量”中计算并确认数额。");
}
