using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Catalogue;

/// <summary>Brings a cause as it was typed into the form of the catalogue: no empty texts, citations in one spelling, and a key for each new part.</summary>
internal sealed class CauseTidying(Statutes statutes)
{
    public CauseEntry Of(CauseEntry typed)
    {
        var (keys, ids) = (new HashSet<string>(), typed.Proves.Select(each => each.Id).ToHashSet());
        var items = typed.Bases.Select(basis => basis.Item ?? "").ToHashSet();
        var bases = new List<CauseBasis>();
        foreach (var basis in typed.Bases.Select(Of))
            bases.Add(basis.Item is not null || keys.Add(basis.Key()) ? basis : basis with { Item = Free("own", items) });
        return typed with
        {
            Name = UserInput.Line(typed.Name),
            Hint = Filled(typed.Hint),
            Words = Lines(typed.Words),
            Told = Lines(typed.Told),
            Proves =
            [
                .. typed.Proves.Select(each =>
                    each with
                    {
                        Id = Filled(each.Id) ?? Free("own", ids),
                        Name = UserInput.Line(each.Name),
                        How = UserInput.Line(each.How),
                    }
                ),
            ],
            Bases = bases,
            Assignments = [.. typed.Assignments.Select(each => each with { Document = UserInput.Line(each.Document), Area = Filled(each.Area) })],
        };
    }

    private CauseBasis Of(CauseBasis basis)
    {
        var ids = basis.Tiers.Skip(1).Select(tier => tier.Id ?? "").ToHashSet();
        return basis with
        {
            Item = Filled(basis.Item),
            ItemName = Filled(basis.ItemName),
            Area = basis.Regime == CauseBasis.Local ? Filled(basis.Area) : null,
            Duty = Cited(basis.Duty),
            Penalty = Cited(basis.Penalty) ?? "",
            Title = Filled(basis.Title),
            Successor = basis.Until is null ? null : Filled(basis.Successor),
            Orders = Filled(basis.Orders),
            Authority = Filled(basis.Authority),
            Note = Filled(basis.Note),
            Detention = [.. basis.Detention.Select(each => each with { Article = Cited(each.Article) ?? "", When = Filled(each.When) })],
            // These ids match the tiers of an old law with those of a new law.
            Tiers =
            [
                .. basis.Tiers.Select(
                    (tier, at) => Of(tier) with { Id = at == 0 ? null : Filled(tier.Id) ?? Free(tier.If?.ToString().ToLowerInvariant() ?? "own", ids) }
                ),
            ],
        };
    }

    private FineTier Of(FineTier tier) =>
        tier with
        {
            When = Filled(tier.When),
            Parties = [.. tier.Parties.Distinct()],
            Duty = Cited(tier.Duty),
            Penalty = Cited(tier.Penalty),
            Title = Filled(tier.Title),
            Fine = tier.Fine is { } fine ? Plain(fine) : null,
            Further = [.. tier.Further.Select(Of)],
            Persons = tier.Persons is { } persons
                ? (PersonsFine)Plain(persons) with
                {
                    Who = UserInput.Line(persons.Who),
                    When = Filled(persons.When),
                    Penalty = Cited(persons.Penalty),
                    Further = [.. persons.Further.Select(Of)],
                }
                : null,
        };

    private FurtherPenalty Of(FurtherPenalty further) => further with { When = Filled(further.When), Article = Cited(further.Article) };

    private static StatutoryFine Plain(StatutoryFine fine) =>
        fine with
        {
            Min = fine.Min == 0 ? null : fine.Min,
            Of = CauseFaults.NamesItsBase(fine) ? Filled(fine.Of) : null,
        };

    // A citation that cannot be parsed stays as typed, and is reported as a fault.
    private string? Cited(string? typed)
    {
        if (Filled(typed) is not { } text || TypedBasis.Places(text, statutes) is not { } places)
            return Filled(typed);
        return Citation.Read(text)?.SequenceEqual(places) == true ? text : TypedBasis.Written(places);
    }

    private static string Free(string wanted, HashSet<string> taken) =>
        Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? wanted : $"{wanted}-{number}").First(taken.Add);

    private static List<string> Lines(IEnumerable<string> typed) => [.. typed.Select(Filled).OfType<string>().Distinct()];

    private static string? Filled(string? typed) => UserInput.Line(typed) is { Length: > 0 } text ? text : null;
}
