using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>A tier of the catalogue that a paper may mean.</summary>
internal sealed record MeantTier(Cause Row, FineTier Tier)
{
    public IReadOnlyList<Citation> Penalty { get; } = CitationMatching.ParsePlaces(Tier.Penalty ?? Row.PenaltyArticle);

    public IReadOnlyList<Citation> Duty { get; } = CitationMatching.ParsePlaces(Tier.Duty ?? Row.LawArticle);

    /// <summary>The article that fines the responsible persons, where it is another.</summary>
    public IReadOnlyList<Citation> OfPersons { get; } = CitationMatching.ParsePlaces(Tier.Persons?.Penalty);
}

/// <summary>One violation of a paper with the rows of the catalogue that its articles point to.</summary>
internal sealed class ChargeInLaw
{
    public ChargeInLaw(Proof proof, ReadCharge read)
    {
        (Read, Duty, Penalty) = (read, CitationMatching.ParsePlaces(read.Duty), CitationMatching.ParsePlaces(read.Penalty));
        ActOn = read.ActOn ?? proof.Reading.FoundOn;
        ActInDoubt = read is { ActOn: not null, ActInferred: true };
        var laws = Penalty.Select(place => place.Law).Distinct().ToList();
        var tiers = proof
            .Catalogue.All.SelectMany(row => row.Basis.Tiers, (row, tier) => (Row: row, Tier: tier))
            .Where(each =>
                laws.Exists(law => $"{each.Row.PenaltyArticle}{each.Tier.Penalty}{each.Tier.Persons?.Penalty}".Contains(law, StringComparison.Ordinal))
            )
            .Select(each => new MeantTier(each.Row, each.Tier))
            .ToList();
        // An act from before the wording that the catalogue has may be judged by an earlier one, whose articles had other numbers.
        EarlierWording = laws.Find(law =>
            proof.Shelf.FirstDay(law) is null && tiers.Where(each => each.Penalty[0].Law == law).Min(each => each.Row.ValidFrom) > (ActOn ?? proof.Day)
        );
        OfLaws = EarlierWording is null ? tiers : [];
        OfArticles = OfLaws.FindAll(each => each.Penalty.Concat(each.OfPersons).Any(place => Penalty.Any(place.SameArticle)));
        OfPlaces = FilterByFirstMatch(
            OfArticles,
            each => Penalty.Any(each.Penalty[0].Agrees) || each.OfPersons.Any(place => Penalty.Any(place.Agrees)),
            each => each.Penalty.Any(place => Penalty.Any(place.Agrees))
        );
        // One article fines noise far lower than water and air, under the same duty.
        OfPlaces = FilterByFirstMatch(OfPlaces, each => each.Row.Element != "noise" || proof.Text.Has("噪声"));
        Meant = FilterByFirstMatch(
            OfPlaces,
            each => each.Duty.Any(place => Duty.Any(place.Agrees)),
            each => each.Duty.Any(place => Duty.Any(place.SameArticle))
        );
    }

    public ReadCharge Read { get; }
    public IReadOnlyList<Citation> Duty { get; }
    public IReadOnlyList<Citation> Penalty { get; }

    /// <summary>The day on which the act ended, or else that of the inspection.</summary>
    public DateOnly? ActOn { get; }

    /// <summary>The act may have gone on after that day.</summary>
    public bool ActInDoubt { get; }

    /// <summary>The cited law, where the act is older than the wording of it that the catalogue has.</summary>
    public string? EarlierWording { get; }

    /// <summary>All tiers of the laws on which the penalty rests.</summary>
    public List<MeantTier> OfLaws { get; }

    /// <summary>The tiers of the cited articles.</summary>
    public List<MeantTier> OfArticles { get; }

    /// <summary>The tiers of the cited paragraphs and items.</summary>
    public List<MeantTier> OfPlaces { get; }

    /// <summary>The tiers of the cited paragraphs and items that have the cited duty, or all of them if none has.</summary>
    public List<MeantTier> Meant { get; }

    // Returns the tiers that pass the first test that any tier passes; all tiers if no test matches.
    private static List<MeantTier> FilterByFirstMatch(List<MeantTier> all, params Predicate<MeantTier>[] tests) =>
        tests.Select(all.FindAll).FirstOrDefault(some => some.Count > 0) ?? all;
}
