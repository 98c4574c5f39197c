namespace Qingjian.Registry.People.SignIn;

/// <summary>Shows the demo city's accounts on its sign-in page. Answers 404 anywhere else.</summary>
internal static class DemoAccounts
{
    /// <summary>The demo's one password. Accounts with it exist only in a seeded demo city.</summary>
    public const string Password = "Qingjian-Demo-2026";

    internal sealed record View(string Name, string Password, string Title, Role Role, string Person);

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapGet("/demo/accounts", List).Open().WithTags("session").WithSummary("演示账号，仅演示时提供");

    private static async Task<Outcome<List<View>>> List(IOptions<AccessOptions> options, SignInDb db, CancellationToken ct)
    {
        if (!options.Value.Demo)
            return Refusal.NotFound;
        var rows = await (
            from account in db.Accounts.AsNoTracking()
            join post in db.Posts.AsNoTracking() on account.PersonId equals post.PersonId
            orderby account.UserName
            select new
            {
                account.UserName,
                account.DisplayName,
                post.Title,
                post.Role,
                post.Since,
            }
        ).ToListAsync(ct);
        var firstPosts = rows.GroupBy(r => r.UserName).Select(g => g.OrderBy(r => r.Since).First()).OrderBy(r => r.Role).ThenBy(r => r.UserName);
        return firstPosts.Select(r => new View(r.UserName!, Password, r.Title, r.Role, r.DisplayName)).ToList();
    }
}
