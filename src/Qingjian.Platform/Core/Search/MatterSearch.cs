using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Core.Search;

/// <summary>Finds matters of every kind in the search index and checks them against their lists, so that callers find only what their lists would show
/// them.</summary>
internal sealed class MatterSearch(
    PlatformDb db,
    Candidates index,
    SearchedKinds kinds,
    IEnumerable<IRelatedMatters> relations,
    IEnterpriseNames names,
    IServiceProvider services
)
{
    private const int MaxWords = 4,
        LongestText = 60,
        MaxRelated = 20,
        MaxSources = 3,
        MaxCounted = 200;

    // Inbox titles and the bureau's next steps are shown only to the bureau's own staff.
    private bool Official => db.Caller is { EnterpriseId: null, OnlyReports: false, IsOutside: false };

    public async Task<FoundMatters> Find(string? typed, int max, CancellationToken ct)
    {
        var text = UserInput.Text(typed);
        text = text[..Math.Min(text.Length, LongestText)];
        var found = await Find(text, max, MaxCounted, ct);
        // Texts are stored as they were written, and some keyboards write letters and digits in full width.
        return found.Total == 0 && SearchedText.InFullWidth(text) is var wide && wide != text ? await Find(wide, max, MaxCounted, ct) : found;
    }

    private async Task<FoundMatters> Find(string text, int max, int looked, CancellationToken ct)
    {
        string[] words = [.. text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Distinct().Take(MaxWords)];
        if (words.Sum(word => word.Length) < 2)
            return new([], 0, [], [], []);
        var ending = words is [var one] && one.Any(char.IsDigit) ? SearchedText.Ending(one) : null;
        var readable = kinds.For(db.Caller).ToDictionary(kind => kind.List.Thing.Name);
        var (candidates, cut) = await CandidatesFor(words, ending, [.. readable.Keys, nameof(Paper)], looked, ct);
        var byKind = candidates.ToLookup(each => each.Thing, each => each.Id);
        var entries = await Turns([.. candidates.Where(each => each.Thing != nameof(Paper)).Select(each => each.Id).Distinct()], ct);
        var found = new HashSet<string>();
        foreach (var some in byKind.Where(some => readable.ContainsKey(some.Key)))
            found.UnionWith(await Confirmed(readable[some.Key], [.. some], words, entries, ct));

        var fit = candidates.GroupBy(each => each.Id).ToDictionary(same => same.Key, same => Fit(same.SelectMany(each => each.Words.Split('\n')), ending));
        var entities = entries.Where(rows => found.Contains(rows.Key) && readable.Values.Any(kind => kind.Life?.Type == rows.First().ObjectType)).ToList();
        var first = entities
            .OrderByDescending(rows => fit[rows.Key])
            .ThenByDescending(rows => rows.Any(row => row.Box == InboxBox.Todo))
            .ThenByDescending(rows => rows.FirstOrDefault(row => row.Ordinal == 0)?.Since)
            .ThenBy(rows => rows.Key, StringComparer.Ordinal)
            .Take(max);
        var papers = await Papers([.. byKind[nameof(Paper)]], ct);
        // A word such as 举报 occurs in many rows in fields that no list searches. Those rows must not crowd out the older hits.
        if (cut && looked == MaxCounted && entities.Count + papers.Count < MaxCounted / 10)
            return await Find(text, max, 10 * MaxCounted, ct);
        var numbered = byKind.Where(some => readable.GetValueOrDefault(some.Key)?.List.OtherNumbers == true).SelectMany(some => some).ToHashSet();
        List<MatterHit> hits =
        [
            .. (await Hits(first, ct))
                .Concat(papers)
                .Select(hit => (Hit: hit, Fit: numbered.Contains(hit.Id) ? fit[hit.Id] : Fit(hit.Numbers, ending)))
                .OrderByDescending(each => each.Fit)
                .Take(max)
                .Select(each => each.Hit with { ByNumber = each.Fit > 0 }),
        ];
        var counted = entities.CountBy(rows => readable.Values.First(kind => kind.Life?.Type == rows.First().ObjectType).Life!.Word);
        var (total, related) = (entities.Count + papers.Count, await Related(hits, ending, ct));
        return new(
            hits,
            hits.Count < max ? hits.Count : total,
            related,
            [.. counted.OrderByDescending(each => each.Value).Select(each => new KindFound(each.Key, each.Value))],
            await Sources(hits.UnionBy(related, hit => hit.Id), ct)
        )
        {
            // Further hits are announced only if the caller may see most of the candidates.
            More = cut && total >= MaxCounted / 2,
        };
    }

    private async Task<(List<Candidate> All, bool Cut)> CandidatesFor(string[] words, string? ending, List<string> entities, int looked, CancellationToken ct)
    {
        var all = await index.Having(entities, words.Select(word => SearchedText.Readings(word.ToLowerInvariant())), looked, ct);
        var cut = all.Count == looked;
        // The entity whose number has this ending may be older than all candidates found so far.
        if (cut && ending is not null)
            all.AddRange(
                await index.Having(
                    entities,
                    [
                        [$"{ending}\n", $"{ending}号\n"],
                    ],
                    MaxCounted,
                    ct
                )
            );
        foreach (var word in words)
            all.AddRange(await index.OfRenamed(entities.FindAll(thing => thing != nameof(Paper)), word, MaxCounted, ct));
        return ([.. all.Distinct()], cut);
    }

    // Keeps the ids for which each word occurs in a field that the list searches, or in the title. A search of several words, such as 12345 扬尘, also matches
    // where a matter came from; for a single word that would find every matter of a kind.
    private async Task<List<string>> Confirmed(SearchedKind kind, List<string> ids, string[] words, ILookup<string, TurnRow> entries, CancellationToken ct)
    {
        var asked = false;
        foreach (var word in words)
        {
            var titled = ids.FindAll(id =>
                Official
                && kind.Life is not null
                && entries[id].Any(row => row.Ordinal == 0 && new ListQuery(word).Matches(words.Length > 1 ? row.Texts() : row.Texts()[..2]))
            );
            asked |= titled.Count == 0;
            ids = titled.Count == ids.Count ? ids : [.. titled, .. await kind.List.Among([.. ids.Except(titled)], word, services, ct)];
        }
        return asked ? ids : await kind.List.Among(ids, null, services, ct);
    }

    private async Task<List<MatterHit>> Papers(List<string> ids, CancellationToken ct) =>
        ids.Count == 0 ? [] : await PaperHits(NumberedPapers().Where(paper => ids.Contains(paper.Id)), ids.Count, ct);

    private async Task<List<ConcernedSource>> Sources(IEnumerable<MatterHit> hits, CancellationToken ct)
    {
        var sources = new List<ConcernedSource>();
        var counted = hits.Select(hit => hit.EnterpriseId).OfType<string>().CountBy(id => id);
        foreach (var (id, count) in counted.OrderByDescending(each => each.Value).Take(MaxSources))
            if (await names.Of(id, ct) is { } name)
                sources.Add(new(id, name, count));
        return sources;
    }

    // Scores 2 if one of the numbers ends in exactly this number, and 1 if it only ends in these digits, as 1412 ends in 412.
    private static int Fit(IEnumerable<string> numbers, string? end) =>
        numbers
            .Select(number => Plain(number).TrimEnd('号'))
            .Select(number =>
                end is null || !number.EndsWith(Plain(end), StringComparison.OrdinalIgnoreCase) ? 0
                : number.Length > end.Length && char.IsAsciiDigit(number[^(end.Length + 1)]) ? 1
                : 2
            )
            .DefaultIfEmpty()
            .Max();

    private static string Plain(string number) => string.Concat(number.Select(sign => Listing.Brackets.Contains(sign, StringComparison.Ordinal) ? '|' : sign));

    // Related matters are listed only if the number leaves no doubt which matter is meant.
    private async Task<List<MatterHit>> Related(List<MatterHit> hits, string? end, CancellationToken ct)
    {
        var meant = hits.FindAll(hit => hit.ByNumber && Fit(hit.Numbers, end) == Fit(hits[0].Numbers, end));
        if (!Official || meant.Count == 0)
            return [];
        var start = meant[0].OwnerId ?? meant[0].Id;
        var ids = new HashSet<string> { start };
        foreach (var relation in relations)
            ids.UnionWith(await relation.Of(start, ct));
        if (!meant.TrueForAll(hit => ids.Contains(hit.OwnerId ?? hit.Id)))
            return [];
        var entities = await Hits((await Turns([.. ids], ct)).OrderBy(rows => rows.Key, StringComparer.Ordinal).Take(MaxRelated), ct);
        var owners = entities.ConvertAll(entity => entity.Id);
        var papers = await PaperHits(NumberedPapers().Where(paper => paper.ForParty && owners.Contains(paper.OwnerId)), MaxRelated, ct);
        return [.. entities.Concat(papers).Where(each => !meant.Exists(hit => hit.Id == each.Id))];
    }

    private async Task<ILookup<string, TurnRow>> Turns(List<string> ids, CancellationToken ct) =>
        (ids.Count == 0 ? [] : await db.Set<TurnRow>().AsNoTracking().Where(row => ids.Contains(row.ObjectId)).ToListAsync(ct)).ToLookup(row => row.ObjectId);

    // Builds the hits in the order of the entities, without those that no list shows the caller.
    private async Task<List<MatterHit>> Hits(IEnumerable<IGrouping<string, TurnRow>> entities, CancellationToken ct)
    {
        var (all, hits) = (entities.Where(rows => rows.Any(row => row.Ordinal == 0)).ToList(), new Dictionary<string, MatterHit>());
        foreach (var kind in kinds.For(db.Caller))
        {
            var some = all.Where(rows => rows.First().ObjectType == kind.Life?.Type).ToDictionary(rows => rows.Key);
            foreach (var row in some.Count == 0 ? [] : await kind.List.Describe([.. some.Keys], services, ct))
                hits[row.Id] = Hit(kind, row, some[row.Id]);
        }
        return [.. all.Select(rows => hits.GetValueOrDefault(rows.Key)).OfType<MatterHit>()];
    }

    private MatterHit Hit(SearchedKind kind, DescribedRow row, IGrouping<string, TurnRow> entries)
    {
        var entity = entries.First(entry => entry.Ordinal == 0);
        var his = entries.Where(entry => entry.Ordinal != 0 && entry.IsFor(db.Caller)).MinBy(entry => entry.Ordinal);
        var next = entries.Where(entry => entry.Box == InboxBox.Todo && (Official || entry.IsFor(db.Caller))).MinBy(entry => entry.Ordinal);
        var title = Official ? entity.Title : string.Join(' ', row.Facts.Take(3).Select(fact => fact.Text));
        return new(row.Id, kind.Life!.Word, title, row.Numbers, entity.State, (Official ? null : his?.Path) ?? entity.Path, row.Facts)
        {
            Matter = Official ? entity.MatterFor(db.Caller) : null,
            DueAt = next?.DueAt,
            EnterpriseId = Official && db.Caller.May(Permission.ReadSources) ? entity.EnterpriseId : null,
            FilePath = kind.HasFile ? $"{kind.Path}/{row.Id}" : null,
        };
    }

    private IQueryable<Paper> NumberedPapers() => db.Set<Paper>().AsNoTracking().Where(paper => paper.Number != null);

    private async Task<List<MatterHit>> PaperHits(IQueryable<Paper> papers, int max, CancellationToken ct) =>
        !db.Caller.May(ReadPaper.Reads)
            ? []
            : (
                await papers
                    .OrderBy(paper => paper.Number!.Length)
                    .ThenByDescending(paper => paper.IssuedAt)
                    .Take(max)
                    .Select(paper => new
                    {
                        paper.Id,
                        paper.Title,
                        paper.Number,
                        paper.OwnerId,
                        paper.PrintedOn,
                        paper.IssuedByName,
                        Cancelled = paper.CancelledReason != null,
                    })
                    .ToListAsync(ct)
            ).ConvertAll(paper => new MatterHit(
                paper.Id,
                "文书",
                paper.Title,
                [paper.Number!],
                paper.Cancelled ? "已作废" : "已制发",
                $"/papers/{paper.Id}",
                [new("文号", paper.Number!), new("日期", BeijingTime.InChinese(paper.PrintedOn)), new("制作人", paper.IssuedByName)]
            )
            {
                OwnerId = paper.OwnerId,
            });
}
