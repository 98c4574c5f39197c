using System.Linq.Expressions;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Lists;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Papers;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Search;

/// <summary>Finds matters of every kind by asking their lists, so that nobody finds what his lists would not show him.</summary>
internal sealed class MatterSearch(
    PlatformDb db,
    SearchedKinds kinds,
    IEnumerable<IRelatedMatters> relations,
    IEnterpriseNames names,
    IServiceProvider services
)
{
    private const int MostWords = 4,
        LongestText = 60,
        MostRelated = 20,
        MostSources = 3;

    // Leaps from one type to the next in the primary key. DISTINCT would read all of it.
    private const string UsedTypes = """
        WITH RECURSIVE used(name) AS (
          SELECT min(object_type) FROM platform_turn
          UNION ALL SELECT (SELECT min(object_type) FROM platform_turn WHERE object_type > used.name) FROM used WHERE name IS NOT NULL)
        SELECT name AS "Value" FROM used WHERE name IS NOT NULL
        """;

    // The titles of the inbox, and what the bureau does next, are for its own people.
    private bool Official => db.Caller is { EnterpriseId: null, OnlyReports: false, IsOutside: false };

    public async Task<FoundMatters> Find(string? typed, int most, CancellationToken stop)
    {
        var text = Typed.Text(typed);
        text = text[..Math.Min(text.Length, LongestText)];
        string[] words = [.. text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Distinct().Take(MostWords)];
        if (words.Sum(word => word.Length) < 2)
            return new([], 0, [], [], []);
        var asked = new Sought(words, null, most, services, stop);
        // Most bureaus use a third of the kinds.
        var used = await db.Database.SqlQueryRaw<string>(UsedTypes).ToHashSetAsync(stop);
        var found = new List<(SearchedKind Kind, FoundIds Ids)>();
        foreach (var kind in kinds.For(db.Caller).Where(kind => kind.Life is null || used.Contains(kind.Life.Type)))
            if (await kind.List.Find(asked with { Named = Named(kind, words.Length > 1) }) is { Total: > 0 } ids)
                found.Add((kind, ids));

        var byNumber = found.SelectMany(each => each.Ids.ByNumber).ToHashSet();
        var turns = await Turns([.. found.SelectMany(each => each.Ids.Ids).Union(byNumber)], stop);
        var first = turns
            .OrderByDescending(rows => byNumber.Contains(rows.Key))
            .ThenByDescending(rows => rows.Any(row => row.Box == InboxBox.Todo))
            .ThenByDescending(rows => rows.Max(row => row.Since))
            .Take(most);
        var matters = (await Hits(first, stop)).ConvertAll(hit => hit with { ByNumber = byNumber.Contains(hit.Id) });

        var numbered = asked.Ending is null && words.Length == 1 ? [] : await PapersByNumber(asked);
        List<MatterHit> hits =
        [
            .. matters
                .Concat(numbered.Select(paper => paper with { ByNumber = Fit(paper, asked.Ending) > 0 }))
                .OrderByDescending(hit => hit.ByNumber ? 1 + Fit(hit, asked.Ending) : 0)
                .Take(most),
        ];

        var own = found.FindAll(each => each.Kind.Life is not null);
        var total = own.Sum(each => each.Ids.Total) + numbered.Count;
        var related = await Related(hits, asked.Ending, stop);
        return new(
            hits,
            hits.Count < most ? hits.Count : Math.Max(total, hits.Count),
            related,
            [.. own.OrderByDescending(each => each.Ids.Total).Select(each => new KindFound(each.Kind.Life!.Word, each.Ids.Total))],
            await Sources(hits.UnionBy(related, hit => hit.Id), stop)
        )
        {
            More = own.Exists(each => each.Ids.More),
        };
    }

    private async Task<List<MatterHit>> PapersByNumber(Sought asked)
    {
        if (!db.Caller.May(ReadPaper.Reads))
            return [];
        var papers = asked.Words.Aggregate(NumberedPapers(), (rows, word) => rows.Saying(new(word), paper => paper.Number));
        // A case has about ten papers.
        var many = asked.Top * 5;
        var common = db.Database.IsNpgsql() && await papers.Take(many).CountAsync(asked.Stop) == many;
        return await PaperHits(common ? papers.WithoutSearchIndex() : papers, asked.Most, asked.Stop);
    }

    private async Task<List<ConcernedSource>> Sources(IEnumerable<MatterHit> hits, CancellationToken stop)
    {
        var sources = new List<ConcernedSource>();
        var counted = hits.Select(hit => hit.EnterpriseId).OfType<string>().CountBy(id => id);
        foreach (var (id, count) in counted.OrderByDescending(each => each.Value).Take(MostSources))
            if (await names.Of(id, stop) is { } name)
                sources.Add(new(id, name, count));
        return sources;
    }

    // 12345 扬尘 asks for where a matter came from too. One word alone would so find every matter of a kind.
    private Func<string, IQueryable<string>>? Named(SearchedKind kind, bool several)
    {
        if (kind.Life is not { Type: var type } life || !Official)
            return null;
        var rows = life.Db(services).Set<TurnRow>().Where(row => row.ObjectType == type && row.Ordinal == 0).Where(row => SearchIndex.Is(row.ObjectType, type));
        // Else the matches of other counties would make a few of his own look like many.
        if (!life.Thing.IsAssignableTo(typeof(IOfHouse)))
            rows = InReach(rows, life);
        Expression<Func<TurnRow, string?>>[] about = [row => row.Title, row => row.Matter],
            origin = [row => row.FromWhom, row => row.Tag, row => row.Kind];
        return word => rows.Saying(new(word), several ? [.. about, .. origin] : about).Select(row => row.ObjectId);
    }

    // Beyond his area he sees only things to which he is invited.
    private IQueryable<TurnRow> InReach(IQueryable<TurnRow> rows, LifeStore life)
    {
        var area = db.Caller.Division;
        if (!life.Thing.IsAssignableTo(typeof(IShared)))
            return rows.Where(row => row.Division.StartsWith(area));
        var ask = ((Delegate)WithGuests<IShared>).Method.GetGenericMethodDefinition().MakeGenericMethod(life.Thing);
        var shared = (IQueryable<string>)ask.Invoke(null, [life.Db(services)])!;
        return rows.Where(row => row.Division.StartsWith(area) || shared.Contains(row.ObjectId));
    }

    private static IQueryable<string> WithGuests<T>(DbContext db)
        where T : class, IShared => db.Set<T>().Where(thing => thing.Guests != "").Select(thing => EF.Property<string>(thing, nameof(ILiving.Id)));

    // 2: one of its numbers ends in just this number, 1: in these digits, as 1412 in 412.
    private static int Fit(MatterHit hit, string? end) =>
        hit
            .Numbers.Select(number => Plain(number).TrimEnd('号'))
            .Select(number =>
                end is null || !number.EndsWith(Plain(end), StringComparison.OrdinalIgnoreCase) ? 0
                : number.Length > end.Length && char.IsAsciiDigit(number[^(end.Length + 1)]) ? 1
                : 2
            )
            .DefaultIfEmpty()
            .Max();

    private static string Plain(string number) => string.Concat(number.Select(sign => Listing.Brackets.Contains(sign, StringComparison.Ordinal) ? '|' : sign));

    // Only where the number leaves no doubt which matter is meant.
    private async Task<List<MatterHit>> Related(List<MatterHit> hits, string? end, CancellationToken stop)
    {
        var meant = hits.FindAll(hit => hit.ByNumber && Fit(hit, end) == Fit(hits[0], end));
        if (!Official || meant.Count == 0)
            return [];
        var start = meant[0].OwnerId ?? meant[0].Id;
        var ids = new HashSet<string> { start };
        foreach (var relation in relations)
            ids.UnionWith(await relation.Of(start, stop));
        if (!meant.TrueForAll(hit => ids.Contains(hit.OwnerId ?? hit.Id)))
            return [];
        var things = await Hits((await Turns([.. ids], stop)).OrderBy(rows => rows.Key, StringComparer.Ordinal).Take(MostRelated), stop);
        var owners = things.ConvertAll(thing => thing.Id);
        var papers = await PaperHits(NumberedPapers().Where(paper => paper.ForParty && owners.Contains(paper.OwnerId)), MostRelated, stop);
        return [.. things.Concat(papers).Where(each => !meant.Exists(hit => hit.Id == each.Id))];
    }

    private async Task<ILookup<string, TurnRow>> Turns(List<string> ids, CancellationToken stop) =>
        (ids.Count == 0 ? [] : await db.Set<TurnRow>().AsNoTracking().Where(row => ids.Contains(row.ObjectId)).ToListAsync(stop)).ToLookup(row => row.ObjectId);

    // In their order, without those that no list shows the caller.
    private async Task<List<MatterHit>> Hits(IEnumerable<IGrouping<string, TurnRow>> things, CancellationToken stop)
    {
        var (all, hits) = (things.Where(rows => rows.Any(row => row.Ordinal == 0)).ToList(), new Dictionary<string, MatterHit>());
        foreach (var kind in kinds.For(db.Caller))
        {
            var some = all.Where(rows => rows.First().ObjectType == kind.Life?.Type).ToDictionary(rows => rows.Key);
            foreach (var row in some.Count == 0 ? [] : await kind.List.Describe([.. some.Keys], services, stop))
                hits[row.Id] = Hit(kind, row, some[row.Id]);
        }
        return [.. all.Select(rows => hits.GetValueOrDefault(rows.Key)).OfType<MatterHit>()];
    }

    private MatterHit Hit(SearchedKind kind, DescribedRow row, IGrouping<string, TurnRow> turns)
    {
        var thing = turns.First(turn => turn.Ordinal == 0);
        var his = turns.Where(turn => turn.Ordinal != 0 && turn.IsFor(db.Caller)).MinBy(turn => turn.Ordinal);
        var next = turns.Where(turn => turn.Box == InboxBox.Todo && (Official || turn.IsFor(db.Caller))).MinBy(turn => turn.Ordinal);
        var title = Official ? thing.Title : string.Join(' ', row.Facts.Take(3).Select(fact => fact.Text));
        return new(row.Id, kind.Life!.Word, title, row.Numbers, thing.State, (Official ? null : his?.Path) ?? thing.Path, row.Facts)
        {
            Matter = Official ? thing.MatterFor(db.Caller) : null,
            DueAt = next?.DueAt,
            EnterpriseId = Official && db.Caller.May(Duty.ReadSources) ? thing.EnterpriseId : null,
            FilePath = kind.HasFile ? $"{kind.Path}/{row.Id}" : null,
        };
    }

    private IQueryable<Paper> NumberedPapers() => db.Set<Paper>().AsNoTracking().Where(paper => paper.Number != null);

    private async Task<List<MatterHit>> PaperHits(IQueryable<Paper> papers, int most, CancellationToken stop) =>
        !db.Caller.May(ReadPaper.Reads)
            ? []
            : (
                await papers
                    .OrderBy(paper => paper.Number!.Length)
                    .ThenByDescending(paper => paper.IssuedAt)
                    .Take(most)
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
                    .ToListAsync(stop)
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
