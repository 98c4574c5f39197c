using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.CauseSelection;

/// <summary>A cause as the picker shows it.</summary>
/// <param name="Key">The row that the words point to.</param>
/// <param name="Sure">It leads so clearly that a form may preselect it.</param>
/// <param name="Rows">All its rows that hold for the day of the act.</param>
internal sealed record CauseOffer(string Code, string Name, string? Hint, string Key, bool Sure, IReadOnlyList<RowOffer> Rows);

/// <summary>One item of a cause under one law.</summary>
/// <param name="Name">What tells it from the other rows.</param>
/// <param name="Authority">Who may impose it, where that is not every bureau.</param>
/// <param name="Detention">Articles by which the case may go to the police for detention.</param>
internal sealed record RowOffer(string Key, string Name, string Penalty, string? Authority, string? Note, string? Detention, IReadOnlyList<TierOffer> Tiers);

/// <summary>One tier of a row.</summary>
/// <param name="Key">That of its <see cref="LawCandidate"/>.</param>
/// <param name="Aggravated">Its condition has to be proved.</param>
/// <param name="Parties">Empty for all.</param>
/// <param name="Fine">Its range in words; null without a fine.</param>
/// <param name="Further">The penalties beside the fine, in words.</param>
/// <param name="Persons">The fine on the responsible persons, in words.</param>
/// <param name="PersonsOrdered">The article leaves no choice about that fine, and sets no further condition.</param>
/// <param name="Lit">The clauses of the article that name its fine; none where the text is not loaded.</param>
/// <param name="Marked">Those that name what it imposes besides.</param>
internal sealed record TierOffer(
    string Key,
    string? When,
    bool Aggravated,
    IReadOnlyList<PartyForm> Parties,
    string? Duty,
    string Penalty,
    string? Fine,
    IReadOnlyList<string> Further,
    string? Persons,
    bool PersonsOrdered,
    IReadOnlyList<string> Lit,
    IReadOnlyList<string> Marked
);

/// <summary>The causes that an officer's words or the facts point to. It is a POST because facts name people, and addresses are logged.</summary>
internal static class FindCauses
{
    private const int Longest = 4000,
        MaxKept = 10;

    /// <param name="ActDay">Last Beijing day of the act.</param>
    internal sealed record Request(DateOnly ActDay)
    {
        /// <summary>What was typed into the search box; it goes before the facts.</summary>
        public string? Words { get; init; }
        public string? Facts { get; init; }

        /// <summary>That of the clue. It narrows what the facts suggest, never what words find.</summary>
        public string? Element { get; init; }

        /// <summary>Codes that are answered whatever is found, such as the one that is chosen.</summary>
        public IReadOnlyList<string>? Keep { get; init; }
    }

    /// <param name="Found">The likeliest first.</param>
    /// <param name="Kept">Those that were asked for by their code and not found.</param>
    internal sealed record Answer(IReadOnlyList<CauseOffer> Found, IReadOnlyList<CauseOffer> Kept);

    public static void Map(RouteGroupBuilder search) => search.MapPost("/", Handle).Requires(Permission.InvestigateCases).WithSummary("按案情或者俗称查找案由");

    private static Ok<Answer> Handle(Request request, Rulebook book, CaseLaw law, Statutes statutes, CallerContext caller)
    {
        var (day, catalogue) = (request.ActDay, book.Causes(request.ActDay).In(caller.Current.Division));
        var (text, element) = UserInput.Text(request.Words) is { Length: > 0 } words ? (words, "") : (UserInput.Text(request.Facts), request.Element ?? "");
        var hits = text.Length == 0 ? [] : catalogue.Search(text[..Math.Min(text.Length, Longest)], element, day);
        var kept = (request.Keep ?? []).Except(hits.Select(hit => hit.Row.Code)).Take(MaxKept).Select(code => law.Cause(code ?? "", day)).OfType<Cause>();
        return TypedResults.Ok(new Answer([.. hits.Select(hit => Offer(hit.Row, hit.Sure))], [.. kept.Where(Here).Select(row => Offer(row, false))]));

        bool Here(Cause row) => row.HoldsIn(caller.Current.Division);

        CauseOffer Offer(Cause hit, bool sure) =>
            new(hit.Code, hit.Name, hit.Entry.Hint, hit.Key, sure, [.. catalogue.Of(hit.Code).Where(row => row.HoldsOn(day)).Select(Row)]);

        RowOffer Row(Cause row) =>
            new(
                row.Key,
                row.ItemName ?? row.Basis.Title ?? row.Name,
                row.PenaltyArticle,
                row.Basis.Authority,
                row.Basis.Note,
                row.Basis.Detention.Count == 0 ? null : string.Join('；', row.Basis.Detention.Select(each => each.Article).Distinct()),
                [.. row.Basis.Tiers.Select(tier => Tier(LawCandidate.Of(row, tier, day), tier, statutes, day))]
            );
    }

    private static TierOffer Tier(LawCandidate basis, FineTier tier, Statutes statutes, DateOnly day)
    {
        List<string> clauses =
        [
            .. (Citation.Read(basis.PenaltyLaw) ?? [])
                .SelectMany(place => statutes.Read(place, day)?.Lines ?? [])
                .SelectMany(line => line.Split('，', '；', '。', '：')),
        ];
        var kinds = tier.Further.SelectMany(each => each.Kinds).Select(kind => kind.StartsWith("责令", StringComparison.Ordinal) ? kind[2..] : kind).ToList();
        return new(
            basis.Key,
            tier.When,
            tier.If is not null,
            tier.Parties,
            basis.ViolatedLaw.Length > 0 ? basis.ViolatedLaw : null,
            basis.PenaltyLaw,
            tier.Fine?.InWords(),
            [.. tier.Further.Select(each => each.InWords())],
            tier.Persons?.Said(),
            tier.Persons is { Order: Ordered.Shall, If: null, When: null },
            [.. clauses.Where(clause => Names(clause, tier.Fine)).Take(1)],
            [.. clauses.Where(clause => Names(clause, tier.Persons) || kinds.Exists(clause.Contains)).Distinct()]
        );
    }

    private static bool Names(string clause, StatutoryFine? fine) =>
        fine is { Max: { } max }
        && WrittenAmount.In(clause).Exists(each => each.To == max && (each.From == fine.Min || (each.From is null && fine.Min == max)));
}
