using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Session and personal tokens of the signed-in person.</summary>
internal static class SessionEndpoints
{
    private const int MaxTokenDays = 365;

    /// <param name="PostId">A post of the person.</param>
    /// <param name="Together">For a post at an enterprise: show all the person's enterprises at once.</param>
    internal sealed record SwitchPost(string PostId, bool Together = false);

    /// <param name="Todo">Number of items in the post's 待办.</param>
    internal sealed record WaitingPost(string PostId, int Todo);

    internal sealed record NewToken(string Name, int Days);

    /// <param name="Current">Whether this request was made with this session or token.</param>
    internal sealed record TokenView(
        string Id,
        string Name,
        string Kind,
        DateTimeOffset CreatedAt,
        DateTimeOffset SeenAt,
        DateTimeOffset EndsAt,
        string? Address,
        bool Current
    );

    internal sealed record TokenMade(string Token, DateTimeOffset EndsAt);

    public static void Map(IEndpointRouteBuilder app)
    {
        var session = app.MapGroup("/api/session").WithTags("session");
        session.MapPost("/", OpenSession.Handle).Open().WithSummary("登录");
        session.MapGet("/", Get).Requires(Permission.SignedIn).WithSummary("当前会话：本人、岗位和职责");
        session.MapDelete("/", SignOut).Requires(Permission.SignedIn).WithSummary("退出登录");
        session.MapPost("/post", Switch).Requires(Permission.SignedIn).WithSummary("切换岗位");
        session.MapGet("/waiting", ListWaitingPosts).Requires(Permission.SignedIn).WithSummary("本人其他岗位的待办数量");
        session.MapPost("/password", ChangePassword.Handle).Requires(Permission.SignedIn).WithSummary("修改本人的密码");
        session.MapPost("/confirm", ConfirmIdentity.Handle).Requires(Permission.SignedIn).WithSummary("再次验证身份");
        KeepOwnFactor.Map(session);
        var tokens = app.MapGroup("/api/tokens").WithTags("session");
        tokens.MapGet("/", List).Requires(Permission.SignedIn).WithSummary("列出本人的会话和令牌");
        tokens.MapPost("/", CreateToken).Requires(Permission.SignedIn).WithMetadata(Reauthentication.ByPolicy).WithSummary("新建个人令牌");
        tokens.MapDelete("/{id}", EndSession).Requires(Permission.SignedIn).WithSummary("撤销本人的会话或令牌");
    }

    private static async Task<Outcome<SessionView>> Get(SignInDb db, RegistryDb registry, Sessions sessions, CancellationToken ct)
    {
        var account = await sessions.LoadAccount(ct);
        var posts = await db.ListHeldPosts(account, ct);
        var view = await sessions.View(account, posts, ct);
        // The user's own posts show their enterprises' names, even those that the current post cannot see.
        var firms = posts.Select(p => p.EnterpriseId).OfType<string>().ToList();
        var names = await registry.Enterprises.IgnoreQueryFilters().Where(e => firms.Contains(e.Id)).ToDictionaryAsync(e => e.Id, e => e.Name, ct);
        return view with
        {
            Posts = [.. view.Posts.Select(post => post with { Enterprise = post.EnterpriseId is { } firm ? names.GetValueOrDefault(firm) : null })],
        };
    }

    // Counts the to-do items of the user's other posts. Posts for enterprises are left out because they are viewed together, and joined posts because their
    // items are already in the inbox.
    private static async Task<Ok<List<WaitingPost>>> ListWaitingPosts(SignInDb db, Sessions sessions, IServiceScopeFactory scopes, CancellationToken ct)
    {
        var account = await sessions.LoadAccount(ct);
        List<WaitingPost> waiting = [];
        var shownPostIds = db.Caller.InEachPost().Select(post => post.PostId).ToList();
        foreach (var post in (await db.ListHeldPosts(account, ct)).Where(post => !shownPostIds.Contains(post.Id) && post.EnterpriseId is null))
            if (await scopes.CountTodo(Sessions.CallerOf(account, post, db.Caller.Address), ct) is > 0 and var todo)
                waiting.Add(new(post.Id, todo));
        return TypedResults.Ok(waiting);
    }

    private static async Task<NoContent> SignOut(SignInDb db, HttpContext http, CancellationToken ct)
    {
        if (Sessions.ReadSecret(http.Request) is { } secret)
        {
            var hash = Sessions.HashOf(secret);
            db.Sessions.RemoveRange(await db.Sessions.Where(s => s.Hash == hash && s.Kind == Sessions.Browser).ToListAsync(ct));
            await db.Commit(new AuditRecord("session.close", "account", db.Caller.PersonId, "退出登录"), ct);
        }
        http.Response.Cookies.Delete(Sessions.Cookie);
        return TypedResults.NoContent();
    }

    private static async Task<Outcome<SessionView>> Switch(
        SwitchPost request,
        SignInDb db,
        RegistryDb registry,
        CallerContext caller,
        TimeProvider clock,
        HttpContext http,
        Sessions sessions,
        Policies policies,
        CancellationToken ct
    )
    {
        var me = caller.Current;
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        var post = await db.PostsHeldOn(today).FirstOrDefaultAsync(p => p.Id == request.PostId && p.PersonId == me.PersonId, ct);
        if (post is null)
            return Refusal.NotFound;
        var hash = Sessions.HashOf(Sessions.ReadSecret(http.Request)!);
        var session = await db.Sessions.FirstAsync(s => s.Hash == hash, ct);
        var needsFactor = session.Kind != Sessions.Browser && post.Id != session.PostId && (await policies.GetCurrent(ct)).FactorRoles.Contains(post.Role);
        if (needsFactor && !(await sessions.LoadAccount(ct)).TwoFactorEnabled)
            return Refusal.Of("factor-due", "按登录策略，该岗位须先设置动态码。请登录后在页面上设置。").WithStatus(StatusCodes.Status403Forbidden);
        var activePosts = request.Together && post.EnterpriseId is not null ? await sessions.ListEnterprisePosts(me.PersonId, ct) : [post];
        (session.PostId, session.Together) = (post.Id, activePosts.Count > 1);
        caller.Current = Sessions.CallerOf(await db.Accounts.AsNoTracking().FirstAsync(a => a.Id == session.AccountId, ct), activePosts, me.Address);
        await db.Commit(new AuditRecord("session.switch-post", "post", post.Id, $"切换岗位为{caller.Current.PostTitle}"), ct);
        return await Get(db, registry, sessions, ct);
    }

    private static async Task<Ok<List<TokenView>>> List(SignInDb db, HttpContext http, CancellationToken ct)
    {
        var rows = await QueryOwnSessions(db).OrderByDescending(s => s.CreatedAt).AsNoTracking().ToListAsync(ct);
        var currentHash = Sessions.HashOf(Sessions.ReadSecret(http.Request)!);
        return TypedResults.Ok(rows.ConvertAll(s => new TokenView(s.Hash, s.Name, s.Kind, s.CreatedAt, s.SeenAt, s.EndsAt, s.Address, s.Hash == currentHash)));
    }

    private static async Task<Outcome<TokenMade>> CreateToken(NewToken request, SignInDb db, CallerContext caller, TimeProvider clock, CancellationToken ct)
    {
        if (request.Days is < 1 or > MaxTokenDays || string.IsNullOrWhiteSpace(request.Name) || request.Name.Length > 100)
            return Vocabulary.Refusal.Of("token-input", $"请填写令牌名称（100 字以内），有效期 1 到 {MaxTokenDays} 天。");
        var me = caller.Current;
        var account = await db.Accounts.AsNoTracking().FirstAsync(a => a.PersonId == me.PersonId, ct);
        var secret = Sessions.NewSecret();
        var now = clock.GetUtcNow();
        var token = new Session
        {
            Hash = Sessions.HashOf(secret),
            AccountId = account.Id,
            PostId = me.PostId,
            Together = me.CombinedPosts.Count > 0,
            Kind = "token",
            Name = request.Name.Trim(),
            CreatedAt = now,
            SeenAt = now,
            EndsAt = now.AddDays(request.Days),
            Address = me.Address,
        };
        db.Sessions.Add(token);
        await db.Commit(new AuditRecord("token.make", "account", account.Id, $"新建个人令牌 {token.Name}"), ct);
        return new TokenMade(secret, token.EndsAt);
    }

    private static async Task<Refusal?> EndSession(string id, SignInDb db, CancellationToken ct)
    {
        var session = await QueryOwnSessions(db).FirstOrDefaultAsync(s => s.Hash == id, ct);
        if (session is null)
            return Refusal.NotFound;
        db.Sessions.Remove(session);
        await db.Commit(new AuditRecord("session.end", "account", session.AccountId, $"结束会话或令牌 {session.Name}"), ct);
        return null;
    }

    private static IQueryable<Session> QueryOwnSessions(SignInDb db)
    {
        var me = db.Caller.PersonId;
        return db.Sessions.Where(s => db.Accounts.Any(a => a.Id == s.AccountId && a.PersonId == me));
    }
}
