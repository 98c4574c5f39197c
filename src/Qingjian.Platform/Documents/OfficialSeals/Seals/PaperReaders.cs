using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>Finds the colleagues who can work on a seal or a paper today.</summary>
internal sealed class PaperReaders(PlatformDb db, IOfficials officials, IServiceScopeFactory scopes)
{
    private IReadOnlyList<Caller>? posts;

    public static string JoinNames(IEnumerable<NamedOfficial> people) => string.Join('、', people.Select(each => each.Name));

    /// <summary>Whether the caller works on a paper that he reads, unlike a guest or a reader of the bureau above.</summary>
    public static bool WorksOn(Paper paper, Caller caller) =>
        caller.Role is not (null or Role.SuperiorReader) && paper.Division.StartsWith(caller.Division, StringComparison.Ordinal);

    /// <summary>The officials whose post covers a whole division.</summary>
    public async Task<List<NamedOfficial>> ListInDivision(string division, CancellationToken ct) => ToOfficials(await ListCoveringPosts(division, ct));

    /// <summary>The officials who may open a paper.</summary>
    public async Task<List<NamedOfficial>> ListReaders(Paper paper, Func<string, bool> includesPerson, CancellationToken ct)
    {
        var candidates = (await ListCoveringPosts(paper.Division, ct)).FindAll(post => includesPerson(post.PersonId));
        var owner = paper.OwnerId;
        if (!await db.CaseSeals.AnyAsync(each => each.ObjectId == owner, ct) && !await db.ComingVisits.AnyAsync(each => each.ObjectId == owner, ct))
            return ToOfficials(candidates);
        // The query filters themselves answer for each post, so that their rules are not written twice.
        await using var scope = scopes.CreateAsyncScope();
        var (postDb, readerPosts) = (scope.ServiceProvider.GetRequiredService<PlatformDb>(), new List<Caller>());
        foreach (var post in candidates)
        {
            postDb.Caller = post;
            if (await postDb.Set<Paper>().AnyAsync(each => each.Id == paper.Id, ct))
                readerPosts.Add(post);
        }
        return ToOfficials(readerPosts);
    }

    private async Task<List<Caller>> ListCoveringPosts(string division, CancellationToken ct) =>
        [.. (posts ??= await officials.ListPosts(ct)).Where(post => division.StartsWith(post.Division, StringComparison.Ordinal))];

    private static List<NamedOfficial> ToOfficials(List<Caller> selectedPosts) =>
        [.. selectedPosts.DistinctBy(post => post.PersonId).Select(post => new NamedOfficial(post.PersonId, post.Name))];
}
