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
    public static string Article(LawCandidate firms) => CaseText.Article(firms.Tier?.Persons?.Penalty ?? firms.PenaltyLaw);

    /// <summary>Derives a responsible person's bases from the firm's. Tiers of the firm that fine him alike are merged.</summary>
    public static IReadOnlyList<LawCandidate> Of(IEnumerable<LawCandidate> firms) =>
        [
            .. firms
                .Where(each => each.Tier?.Persons is not null)
                .GroupBy(each => (each.Code, each.Regime, each.Item))
                .SelectMany(row =>
                {
                    var alike = row.Select(Own).GroupBy(each => (each.Terms().Fine, each.Aggravated, each.PenaltyLaw)).ToList();
                    return alike.Select(same => One([.. same])).Select(one => alike.Count == 1 && one.Tier!.If is null ? Plain(one) : one);
                }),
        ];

    /// <summary>The sentence that links the responsible person to the act; empty in a firm's case.</summary>
    public static IEnumerable<Block> Answering(Case caseFile)
    {
        if (caseFile.Party.Post is not { } post)
            yield break;
        var who = string.Join('、', caseFile.Violations().Select(one => one.Law?.Chosen.Responsible).OfType<string>().Distinct());
        yield return Passages.Body(
            $"上述行为发生时，{caseFile.Party.Name}任{post.Firm}{post.Position}，对该行为负有责任{(who.Length > 0 ? $"，属于依法应受处罚的“{who}”" : "")}。"
        );
    }

    // A merged tier must not state a title or condition that applies only to the first of its tiers.
    private static LawCandidate One(List<LawCandidate> same)
    {
        var (first, tier) = (same[0], same[0].Tier!);
        var titled = same.TrueForAll(each => each.Title == first.Title);
        var whens = same.Where(each => each.Tier!.If is null).Select(each => each.Tier!.When).Distinct();
        var when = tier is { If: null, When: not null } ? string.Join('、', whens.OfType<string>()) : tier.When;
        return first with { Title = titled ? first.Title : null, Tier = tier with { Title = titled ? tier.Title : null, When = when } };
    }

    private static LawCandidate Plain(LawCandidate only) => only with { Tier = only.Tier! with { When = null } };

    private static LawCandidate Own(LawCandidate firms)
    {
        var (tier, persons) = (firms.Tier!, firms.Tier!.Persons!);
        var own = new FineTier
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
        return firms with
        {
            PenaltyLaw = persons.Penalty ?? firms.PenaltyLaw,
            FineMin = persons.Min,
            FineMax = persons.Max,
            FineBasis = persons.Basis,
            FineBaseFloor = persons.Floor,
            Aggravated = string.Join('；', own.BesideTheFine()),
            Tier = own,
            Orders = null,
            DailyFine = false,
            Responsible = persons.Who,
        };
    }
}
