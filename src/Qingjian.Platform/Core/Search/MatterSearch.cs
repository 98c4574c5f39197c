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
        MaxTextLength = 60,
        MaxRelated = 20,
        MaxSources = 3,
        MaxCounted = 200;

    // Inbox titles and the bureau's next steps are shown only to the bureau's own staff.
    private bool IsOfficial => db.Caller is { EnterpriseId: null, SeesOnlyOwnReports: false, IsOutside: false };

    public async Task<FoundMatters> Find(string? typed, int max, CancellationToken ct)
    {
        var text = UserInput.Text(typed);
        text = text[..Math.Min(text.Length, MaxTextLength)];
        var found = await Find(text, max, MaxCounted, ct);
        // Texts are stored as they were written, and some keyboards write letters and digits in full width.
        return found.Total == 0 && SearchedText.InFullWidth(text) is var wide && wide != text ? await Find(wide, max, MaxCounted, ct) : found;
    }

    private async Task<FoundMatters> Find(string text, int max, int scanLimit, CancellationToken ct)
    {
        string[] words = [.. text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Distinct().Take(MaxWords)];
        if (words.Sum(word => word.Length) < 2)
            return new([], 0, [], [], []);
        var ending = words is [var one] && one.Any(char.IsDigit) ? SearchedText.GetNumberEnding(one) : null;
        var readable = kinds.ListReadable(db.Caller).ToDictionary(kind => kind.List.Thing.Name);
        var (candidates, truncated) = await FindCandidates(words, ending, [.. readable.Keys, nameof(Paper)], scanLimit, ct);
        var byKind = candidates.ToLookup(each => each.Thing, each => each.Id);
        var entries = await LoadTurnRows([.. candidates.Where(each => each.Thing != nameof(Paper)).Select(each => each.Id).Distinct()], ct);
        var found = new HashSet<string>();
        foreach (var ofKind in byKind.Where(ofKind => readable.ContainsKey(ofKind.Key)))
            found.UnionWith(await ConfirmMatches(readable[ofKind.Key], [.. ofKind], words, entries, ct));

        var scores = candidates
            .GroupBy(each => each.Id)
            .ToDictionary(same => same.Key, same => ScoreNumbers(same.SelectMany(each => each.Words.Split('\n')), ending));
        var entities = entries.Where(rows => found.Contains(rows.Key) && readable.Values.Any(kind => kind.Life?.Type == rows.First().ObjectType)).ToList();
        var topEntities = entities
            .OrderByDescending(rows => scores[rows.Key])
            .ThenByDescending(rows => rows.Any(row => row.Box == InboxBox.Todo))
            .ThenByDescending(rows => rows.FirstOrDefault(row => row.Ordinal == 0)?.Since)
            .ThenBy(rows => rows.Key, StringComparer.Ordinal)
            .Take(max);
        var papers = await FindPaperHits([.. byKind[nameof(Paper)]], ct);
        // A word such as 举报 occurs in many rows in fields that no list searches. Those rows must not crowd out the older hits.
        if (truncated && scanLimit == MaxCounted && entities.Count + papers.Count < MaxCounted / 10)
            return await Find(text, max, 10 * MaxCounted, ct);
        var otherNumberIds = byKind.Where(ofKind => readable.GetValueOrDefault(ofKind.Key)?.List.OtherNumbers == true).SelectMany(ofKind => ofKind).ToHashSet();
        List<MatterHit> hits =
        [
            .. (await BuildHits(topEntities, ct))
                .Concat(papers)
                .Select(hit => (Hit: hit, Fit: otherNumberIds.Contains(hit.Id) ? scores[hit.Id] : ScoreNumbers(hit.Numbers, ending)))
                .OrderByDescending(each => each.Fit)
                .Take(max)
                .Select(each => each.Hit with { ByNumber = each.Fit > 0 }),
        ];
        var counted = entities.CountBy(rows => readable.Values.First(kind => kind.Life?.Type == rows.First().ObjectType).Life!.Word);
        var (total, related) = (entities.Count + papers.Count, await FindRelated(hits, ending, ct));
        return new(
            hits,
            hits.Count < max ? hits.Count : total,
            related,
            [.. counted.OrderByDescending(each => each.Value).Select(each => new KindFound(each.Key, each.Value))],
            await ListTopSources(hits.UnionBy(related, hit => hit.Id), ct)
        )
        {
            // Further hits are announced only if the caller may see most of the candidates.
            More = truncated && total >= MaxCounted / 2,
        };
    }

    private async Task<(List<Candidate> All, bool Cut)> FindCandidates(
        string[] words,
        string? ending,
        List<string> entities,
        int scanLimit,
        CancellationToken ct
    )
    {
        var all = await index.FindByWords(entities, words.Select(word => SearchedText.ListReadings(word.ToLowerInvariant())), scanLimit, ct);
        var truncated = all.Count == scanLimit;
        // The entity whose number has this ending may be older than all candidates found so far.
        if (truncated && ending is not null)
            all.AddRange(
                await index.FindByWords(
                    entities,
                    [
                        [$"{ending}\n", $"{ending}号\n"],
                    ],
                    MaxCounted,
                    ct
                )
            );
        foreach (var word in words)
            all.AddRange(await index.FindByNewName(entities.FindAll(thing => thing != nameof(Paper)), word, MaxCounted, ct));
        return ([.. all.Distinct()], truncated);
    }

    // Keeps the ids for which each word occurs in a field that the list searches, or in the title. A search of several words, such as 12345 扬尘, also matches
    // where a matter came from; for a single word that would find every matter of a kind.
    private async Task<List<string>> ConfirmMatches(SearchedKind kind, List<string> ids, string[] words, ILookup<string, TurnRow> entries, CancellationToken ct)
    {
        var checkedByList = false;
        foreach (var word in words)
        {
            var titleMatches = ids.FindAll(id =>
                IsOfficial
                && kind.Life is not null
                && entries[id].Any(row => row.Ordinal == 0 && new ListQuery(word).Matches(words.Length > 1 ? row.GetSearchTexts() : row.GetSearchTexts()[..2]))
            );
            checkedByList |= titleMatches.Count == 0;
            ids = titleMatches.Count == ids.Count ? ids : [.. titleMatches, .. await kind.List.Among([.. ids.Except(titleMatches)], word, services, ct)];
        }
        return checkedByList ? ids : await kind.List.Among(ids, null, services, ct);
    }

    private async Task<List<MatterHit>> FindPaperHits(List<string> ids, CancellationToken ct) =>
        ids.Count == 0 ? [] : await LoadPaperHits(NumberedPapers().Where(paper => ids.Contains(paper.Id)), ids.Count, ct);

    private async Task<List<ConcernedSource>> ListTopSources(IEnumerable<MatterHit> hits, CancellationToken ct)
    {
        var sources = new List<ConcernedSource>();
        var counted = hits.Select(hit => hit.EnterpriseId).OfType<string>().CountBy(id => id);
        foreach (var (id, count) in counted.OrderByDescending(each => each.Value).Take(MaxSources))
            if (await names.FindName(id, ct) is { } name)
                sources.Add(new(id, name, count));
        return sources;
    }

    // Scores 2 if one of the numbers ends in exactly this number, and 1 if it only ends in these digits, as 1412 ends in 412.
    private static int ScoreNumbers(IEnumerable<string> numbers, string? end) =>
        numbers
            .SelectMany(number => new[] { number, SearchedText.PadCount(number, width: 1) })
            .Select(number => UnifyBrackets(number).TrimEnd('号'))
            .Select(number =>
                end is null || !number.EndsWith(UnifyBrackets(end), StringComparison.OrdinalIgnoreCase) ? 0
                : number.Length > end.Length && char.IsAsciiDigit(number[^(end.Length + 1)]) ? 1
                : 2
            )
            .DefaultIfEmpty()
            .Max();

    private static string UnifyBrackets(string number) =>
        string.Concat(number.Select(sign => Listing.Brackets.Contains(sign, StringComparison.Ordinal) ? '|' : sign));

    // Related matters are listed only if the number leaves no doubt which matter is meant.
    private async Task<List<MatterHit>> FindRelated(List<MatterHit> hits, string? end, CancellationToken ct)
    {
        var bestHits = hits.FindAll(hit => hit.ByNumber && ScoreNumbers(hit.Numbers, end) == ScoreNumbers(hits[0].Numbers, end));
        if (!IsOfficial || bestHits.Count == 0)
            return [];
        var start = bestHits[0].OwnerId ?? bestHits[0].Id;
        var ids = new HashSet<string> { start };
        foreach (var relation in relations)
            ids.UnionWith(await relation.FindRelatedIds(start, ct));
        if (!bestHits.TrueForAll(hit => ids.Contains(hit.OwnerId ?? hit.Id)))
            return [];
        var entities = await BuildHits((await LoadTurnRows([.. ids], ct)).OrderBy(rows => rows.Key, StringComparer.Ordinal).Take(MaxRelated), ct);
        var owners = entities.ConvertAll(entity => entity.Id);
        var papers = await LoadPaperHits(NumberedPapers().Where(paper => paper.ForParty && owners.Contains(paper.OwnerId)), MaxRelated, ct);
        return [.. entities.Concat(papers).Where(each => !bestHits.Exists(hit => hit.Id == each.Id))];
    }

    private async Task<ILookup<string, TurnRow>> LoadTurnRows(List<string> ids, CancellationToken ct) =>
        (ids.Count == 0 ? [] : await db.Set<TurnRow>().AsNoTracking().Where(row => ids.Contains(row.ObjectId)).ToListAsync(ct)).ToLookup(row => row.ObjectId);

    // Builds the hits in the order of the entities, without those that no list shows the caller.
    private async Task<List<MatterHit>> BuildHits(IEnumerable<IGrouping<string, TurnRow>> entities, CancellationToken ct)
    {
        var (all, hits) = (entities.Where(rows => rows.Any(row => row.Ordinal == 0)).ToList(), new Dictionary<string, MatterHit>());
        foreach (var kind in kinds.ListReadable(db.Caller))
        {
            var ofKind = all.Where(rows => rows.First().ObjectType == kind.Life?.Type).ToDictionary(rows => rows.Key);
            foreach (var row in ofKind.Count == 0 ? [] : await kind.List.Describe([.. ofKind.Keys], services, ct))
                hits[row.Id] = BuildHit(kind, row, ofKind[row.Id]);
        }
        return [.. all.Select(rows => hits.GetValueOrDefault(rows.Key)).OfType<MatterHit>()];
    }

    private MatterHit BuildHit(SearchedKind kind, DescribedRow row, IGrouping<string, TurnRow> entries)
    {
        var entity = entries.First(entry => entry.Ordinal == 0);
        var callerEntry = entries.Where(entry => entry.Ordinal != 0 && entry.IsFor(db.Caller)).MinBy(entry => entry.Ordinal);
        var nextTodo = entries
            .Where(entry => entry.Box == InboxBox.Todo && !entry.HasLapsed(db.Now) && (IsOfficial || entry.IsFor(db.Caller)))
            .MinBy(entry => entry.Ordinal);
        var title = IsOfficial ? entity.Title : string.Join(' ', row.Facts.Take(3).Select(fact => fact.Text));
        return new(row.Id, kind.Life!.Word, title, row.Numbers, entity.State, (IsOfficial ? null : callerEntry?.Path) ?? entity.Path, row.Facts)
        {
            Matter = IsOfficial ? entity.MatterFor(db.Caller) : null,
            DueAt = nextTodo?.DueAt,
            EnterpriseId = IsOfficial && db.Caller.May(Permission.ReadSources) ? entity.EnterpriseId : null,
            FilePath = kind.HasFile ? $"{kind.Path}/{row.Id}" : null,
        };
    }

    private IQueryable<Paper> NumberedPapers() => db.Set<Paper>().AsNoTracking().Where(paper => paper.Number != null);

    private async Task<List<MatterHit>> LoadPaperHits(IQueryable<Paper> papers, int max, CancellationToken ct)
    {
        if (!db.Caller.May(ReadPaper.Reads))
            return [];
        var found = await papers
            .OrderBy(paper => paper.Number!.Length)
            .ThenByDescending(paper => paper.IssuedAt)
            .ThenBy(paper => paper.Id)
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
            .ToListAsync(ct);
        var owners = await LoadTurnRows(IsOfficial ? found.ConvertAll(paper => paper.OwnerId) : [], ct);
        return found.ConvertAll(paper => new MatterHit(
            paper.Id,
            "文书",
            NamePaper(paper.Title, owners[paper.OwnerId].FirstOrDefault(row => row.Ordinal == 0)?.Title),
            [paper.Number!],
            paper.Cancelled ? "已作废" : "已制发",
            $"/papers/{paper.Id}",
            [new("文号", paper.Number!), new("日期", BeijingTime.InChinese(paper.PrintedOn)), new("制作人", paper.IssuedByName)]
        )
        {
            OwnerId = paper.OwnerId,
        });
    }

    // The title of a paper's matter names the party. The matter's own number is left out, because it would be mistaken for that of the paper.
    private static string NamePaper(string title, string? matterTitle) =>
        matterTitle?.Split(' ', 2) switch
        {
            null => title,
            [[.., '号'], var party] => $"{title}：{party}",
            _ => $"{title}：{matterTitle}",
        };
}
