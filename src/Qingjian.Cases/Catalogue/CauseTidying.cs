using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Catalogue;

/// <summary>Brings a cause as it was typed into the form of the catalogue: no empty texts, citations in one spelling, and a key for each new part.</summary>
internal sealed class CauseTidying(Statutes statutes)
{
    public CauseEntry Tidy(CauseEntry typed)
    {
        var (keys, ids) = (new HashSet<string>(), typed.Proves.Select(each => each.Id).ToHashSet());
        var items = typed.Bases.Select(basis => basis.Item ?? "").ToHashSet();
        var bases = new List<CauseBasis>();
        foreach (var basis in typed.Bases.Select(Tidy))
            bases.Add(basis.Item is not null || keys.Add(basis.Key()) ? basis : basis with { Item = TakeFreeId("own", items) });
        return typed with
        {
            Name = UserInput.Line(typed.Name),
            Hint = NullIfBlank(typed.Hint),
            Words = TidyLines(typed.Words),
            Told = TidyLines(typed.Told),
            Proves =
            [
                .. typed.Proves.Select(each =>
                    each with
                    {
                        Id = NullIfBlank(each.Id) ?? TakeFreeId("own", ids),
                        Name = UserInput.Line(each.Name),
                        How = UserInput.Line(each.How),
                    }
                ),
            ],
            Bases = bases,
            Assignments = [.. typed.Assignments.Select(each => each with { Document = UserInput.Line(each.Document), Area = NullIfBlank(each.Area) })],
        };
    }

    private CauseBasis Tidy(CauseBasis basis)
    {
        var ids = basis.Tiers.Skip(1).Select(tier => tier.Id ?? "").ToHashSet();
        return basis with
        {
            Item = NullIfBlank(basis.Item),
            ItemName = NullIfBlank(basis.ItemName),
            Area = basis.Regime == CauseBasis.Local ? NullIfBlank(basis.Area) : null,
            Duty = TidyCitation(basis.Duty),
            Penalty = TidyCitation(basis.Penalty) ?? "",
            Title = NullIfBlank(basis.Title),
            Successor = basis.Until is null ? null : NullIfBlank(basis.Successor),
            Orders = NullIfBlank(basis.Orders),
            Authority = NullIfBlank(basis.Authority),
            Note = NullIfBlank(basis.Note),
            Detention = [.. basis.Detention.Select(each => each with { Article = TidyCitation(each.Article) ?? "", When = NullIfBlank(each.When) })],
            // These ids match the tiers of an old law with those of a new law.
            Tiers =
            [
                .. basis.Tiers.Select(
                    (tier, at) =>
                        Tidy(tier) with
                        {
                            Id = at == 0 ? null : NullIfBlank(tier.Id) ?? TakeFreeId(tier.If?.ToString().ToLowerInvariant() ?? "own", ids),
                        }
                ),
            ],
        };
    }

    private FineTier Tidy(FineTier tier) =>
        tier with
        {
            When = NullIfBlank(tier.When),
            Parties = [.. tier.Parties.Distinct()],
            Duty = TidyCitation(tier.Duty),
            Penalty = TidyCitation(tier.Penalty),
            Title = NullIfBlank(tier.Title),
            Fine = tier.Fine is { } fine ? TidyFine(fine) : null,
            Further = [.. tier.Further.Select(Tidy)],
            Persons = tier.Persons is { } persons
                ? (PersonsFine)TidyFine(persons) with
                {
                    Who = UserInput.Line(persons.Who),
                    When = NullIfBlank(persons.When),
                    Penalty = TidyCitation(persons.Penalty),
                    Further = [.. persons.Further.Select(Tidy)],
                }
                : null,
        };

    private FurtherPenalty Tidy(FurtherPenalty further) => further with { When = NullIfBlank(further.When), Article = TidyCitation(further.Article) };

    private static StatutoryFine TidyFine(StatutoryFine fine) =>
        fine with
        {
            Min = fine.Min == 0 ? null : fine.Min,
            Of = CauseFaults.NeedsBaseName(fine) ? NullIfBlank(fine.Of) : null,
        };

    // A citation that cannot be parsed stays as typed, and is reported as a fault.
    private string? TidyCitation(string? typed)
    {
        if (NullIfBlank(typed) is not { } text || TypedBasis.ParseCitations(text, statutes) is not { } places)
            return NullIfBlank(typed);
        return Citation.Parse(text)?.SequenceEqual(places) == true ? text : TypedBasis.FormatCitations(places);
    }

    private static string TakeFreeId(string wanted, HashSet<string> taken) =>
        Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? wanted : $"{wanted}-{number}").First(taken.Add);

    private static List<string> TidyLines(IEnumerable<string> typed) => [.. typed.Select(NullIfBlank).OfType<string>().Distinct()];

    private static string? NullIfBlank(string? typed) => UserInput.Line(typed) is { Length: > 0 } text ? text : null;
}
