namespace Qingjian.Registry.People.SignIn;

/// <summary>Whom to ask about a function that the caller's post may not use: a few of each role whose area contains his, the nearest first.</summary>
internal static class ListColleagues
{
    private const int MaxPerRole = 3;

    internal sealed record Colleague(string Name, string Post, Role Role);

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/menu/colleagues", Handle).WithTags("菜单").Requires(Permission.ReadSettings).WithSummary("本辖区各岗位可以找谁");

    private static async Task<Ok<List<Colleague>>> Handle(SignInDb db, CancellationToken ct)
    {
        var (me, area) = (db.Caller.PersonId, db.Caller.Division);
        var posts = await (
            from post in db.QueryActivePosts()
            join account in db.Accounts on post.PersonId equals account.PersonId
            where post.EnterpriseId == null && post.PersonId != me
            select new
            {
                account.DisplayName,
                post.Title,
                post.Role,
                post.Division,
            }
        ).ToListAsync(ct);
        return TypedResults.Ok(
            posts
                .Where(post => area.StartsWith(DivisionScope.Prefix(post.Division), StringComparison.Ordinal))
                .OrderByDescending(post => DivisionScope.Prefix(post.Division).Length)
                .ThenBy(post => post.DisplayName, StringComparer.Ordinal)
                .GroupBy(post => post.Role)
                .SelectMany(same => same.Take(MaxPerRole))
                .Select(post => new Colleague(post.DisplayName, post.Title, post.Role))
                .ToList()
        );
    }
}
