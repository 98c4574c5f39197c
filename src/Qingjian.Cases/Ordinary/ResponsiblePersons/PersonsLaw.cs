using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.ResponsiblePersons;

/// <summary>Converts what an article provides for responsible persons into a legal basis of their own.</summary>
internal static class PersonsLaw
{
    /// <summary>The element that a responsible person's case must prove in addition to the firm's act. No sort of evidence proves it without a tick.</summary>
    public static readonly ViolationElement Responsibility = new("responsibility", "本人负有责任", "任职文件、职责分工、签批记录、本人和同事的询问笔录");

    /// <summary>The paragraph that fines the responsible persons, as papers cite it.</summary>
    public static string Article(LawCandidate firmBasis) => CaseText.FormatArticle(firmBasis.Tier?.Persons?.Penalty ?? firmBasis.PenaltyLaw);

    /// <summary>Derives a responsible person's bases from the firm's. Tiers of the firm that fine him alike are merged.</summary>
    public static IReadOnlyList<LawCandidate> ToPersonBases(IEnumerable<LawCandidate> firmBases) =>
        [
            .. firmBases
                .Where(each => each.Tier?.Persons is not null)
                .GroupBy(each => (each.Code, each.Regime, each.Item))
                .SelectMany(row =>
                {
                    var alike = row.Select(ToPersonBasis).GroupBy(each => (each.GetTier().Fine, each.Aggravated, each.PenaltyLaw)).ToList();
                    return alike
                        .Select(alikeTiers => MergeTiers([.. alikeTiers]))
                        .Select(one => alike.Count == 1 && one.Tier!.If is null ? DropCondition(one) : one);
                }),
        ];

    /// <summary>The sentence that links the responsible person to the act; empty in a firm's case.</summary>
    public static IEnumerable<Block> DescribeLiability(Case caseFile)
    {
        if (caseFile.Party.Post is not { } post)
            yield break;
        var who = string.Join('、', caseFile.Violations().Select(one => one.Law?.Chosen.Responsible).OfType<string>().Distinct());
        yield return Passages.Body(
            $"上述行为发生时，{caseFile.Party.Name}任{post.Firm}{post.Position}，对该行为负有责任{(who.Length > 0 ? $"，属于依法应受处罚的“{who}”" : "")}。"
        );
    }

    // A merged tier must not state a title or condition that applies only to the first of its tiers.
    private static LawCandidate MergeTiers(List<LawCandidate> alikeTiers)
    {
        var (first, tier) = (alikeTiers[0], alikeTiers[0].Tier!);
        var sameTitle = alikeTiers.TrueForAll(each => each.Title == first.Title);
        var whens = alikeTiers.Where(each => each.Tier!.If is null).Select(each => each.Tier!.When).Distinct();
        var when = tier is { If: null, When: not null } ? string.Join('、', whens.OfType<string>()) : tier.When;
        return first with { Title = sameTitle ? first.Title : null, Tier = tier with { Title = sameTitle ? tier.Title : null, When = when } };
    }

    private static LawCandidate DropCondition(LawCandidate only) => only with { Tier = only.Tier! with { When = null } };

    private static LawCandidate ToPersonBasis(LawCandidate firmBasis)
    {
        var (tier, persons) = (firmBasis.Tier!, firmBasis.Tier!.Persons!);
        var personTier = new FineTier
        {
            Id = tier.Id,
            When = persons.If is null ? tier.When : persons.When,
            If = persons.If ?? tier.If,
            Duty = tier.Duty,
            Penalty = persons.Penalty ?? tier.Penalty,
            Title = tier.Title,
            Fine = new()
            {
                Min = persons.Min,
                Max = persons.Max,
                Basis = persons.Basis,
                Of = persons.Of,
                Floor = persons.Floor,
                Least = persons.Least,
                Most = persons.Most,
                Order = persons.Order,
            },
            Further = persons.Further,
        };
        return firmBasis with
        {
            PenaltyLaw = persons.Penalty ?? firmBasis.PenaltyLaw,
            FineMin = persons.Min,
            FineMax = persons.Max,
            FineBasis = persons.Basis,
            FineBaseFloor = persons.Floor,
            Aggravated = string.Join('；', personTier.DescribeOtherPenalties()),
            Tier = personTier,
            Orders = null,
            DailyFine = false,
            Responsible = persons.Who,
        };
    }
}
