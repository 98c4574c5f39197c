using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Portraits;

/// <summary>The subjects of a kind at a glance. Those that stand out negatively in most traits come first.</summary>
internal static class ListPortraits
{
    private const int MaxCards = 48;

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
        ListSubjects gather,
        IServiceScopeFactory scopes,
        CancellationToken ct
    )
    {
        if (PortraitKind.Find(kind) is not { } portraitKind)
            return Refusal.NotFound;
        if (
            !asked.Resolve(db, divisions).Try(out var extent, out var why)
            || !(await gather.ListAll(portraitKind, extent, ct)).Try(out var visibleSubjects, out why)
        )
            return why;
        var (keys, cards) = (visibleSubjects.Select(subject => subject.Key).ToHashSet(), new List<(Card Card, decimal Members)>());
        foreach (var division in visibleSubjects.Select(subject => subject.Area).Distinct())
        {
            await using var area = new PeerArea(scopes, extent with { Division = division });
            if (
                !(await area.Gather.ListAll(portraitKind, area.Extent, ct)).Try(out var subjects, out why)
                || !(await area.Measure.CountTraits(portraitKind, area.Extent, ct)).Try(out var traits, out why)
            )
                return why;
            cards.AddRange(
                from peers in subjects.GroupBy(subject => subject.Peers)
                let field = new PeerGroup([.. peers], traits)
                let words = new PortraitWords(portraitKind, traits, field)
                from subject in peers
                where subject.Area == division && keys.Contains(subject.Key)
                select (BuildCard(subject, field, words), subject.Members)
            );
        }
        var ordered =
            from each in cards
            orderby each.Card.Tags.Count(tag => tag.Tone is Tone.Bad) descending, each.Members descending, each.Card.Name
            select each.Card;
        return new Gallery(extent, visibleSubjects.Count, [.. ordered.Take(MaxCards)]);
    }

    public static Card BuildCard(PortraitSubject subject, PeerGroup field, PortraitWords words) =>
        new(
            subject.Key,
            subject.Name,
            subject.About,
            [.. words.ListOutstanding(subject).Select(at => new Tag(words.FormatTag(subject, at), words.ToneOf(subject, at)))],
            [.. field.GetRanks(subject).Select(rank => rank?.Percentile)],
            words.IsPartial(subject)
        );
}
