using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Portraits;

/// <summary>The subjects of a kind at a glance. Those that stand out negatively in most traits come first.</summary>
internal static class ListPortraits
{
    private const int Max = 48;

    internal sealed record Tag(string Word, Tone Tone);

    /// <param name="Percentiles">One for each trait.</param>
    /// <param name="Partial">None of the traits in which the subject is ranked is on record for enough days.</param>
    internal sealed record Card(string Key, string Name, string About, IReadOnlyList<Tag> Tags, IReadOnlyList<int?> Percentiles, bool Partial);

    /// <param name="Total">How many there are, shown or not.</param>
    internal sealed record Gallery(Extent Extent, int Total, IReadOnlyList<Card> Cards);

    public static async Task<Outcome<Gallery>> Handle(
        string kind,
        [AsParameters] AskedExtent asked,
        InsightDb db,
        IDivisions divisions,
        GatherSitters gather,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        if (PortraitKind.Find(kind) is not { } of)
            return Refusal.NotFound;
        if (!asked.Settle(db, divisions).Try(out var extent, out var why) || !(await gather.Of(of, extent, ct)).Try(out var shown, out why))
            return why;
        var (keys, cards) = (shown.Select(sitter => sitter.Key).ToHashSet(), new List<(Card Card, decimal Members)>());
        foreach (var division in shown.Select(sitter => sitter.Area).Distinct())
        {
            await using var area = new PeerArea(scopes, extent with { Division = division });
            if (
                !(await area.Gather.Of(of, area.Extent, ct)).Try(out var sitters, out why)
                || !(await area.Measure.Of(of, area.Extent, ct)).Try(out var traits, out why)
            )
                return why;
            cards.AddRange(
                from peers in sitters.GroupBy(sitter => sitter.Peers)
                let field = new PeerField([.. peers], traits)
                let words = new PortraitWords(of, traits, field)
                from sitter in peers
                where sitter.Area == division && keys.Contains(sitter.Key)
                select (CardOf(sitter, field, words), sitter.Members)
            );
        }
        var ordered =
            from each in cards
            orderby each.Card.Tags.Count(tag => tag.Tone is Tone.Bad) descending, each.Members descending, each.Card.Name
            select each.Card;
        return new Gallery(extent, shown.Count, [.. ordered.Take(Max)]);
    }

    public static Card CardOf(Sitter sitter, PeerField field, PortraitWords words) =>
        new(
            sitter.Key,
            sitter.Name,
            sitter.About,
            [.. words.Outstanding(sitter).Select(at => new Tag(words.Tag(sitter, at), words.ToneOf(sitter, at)))],
            [.. field.Ranks(sitter).Select(rank => rank?.Percentile)],
            words.IsPartial(sitter)
        );
}
