using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People.SignIn;

/// <summary>挂屏: a second key of a browser, which outlasts its session and allows only reading the command screen.</summary>
internal static class ScreenKey
{
    public const string Kind = "screen",
        Cookie = "qj_screen",
        Address = "/api/screen";

    private const int MaxDays = 90;

    internal sealed record Request(int Days);

    internal sealed record Part(string Code, string Name);

    /// <param name="Title">The bureau of the area.</param>
    /// <param name="Region">Its division code.</param>
    /// <param name="Parts">The counties or cities of the area; none for a county.</param>
    /// <param name="Now">The server's time.</param>
    /// <param name="HungUntil">When the key of this browser ends; null without one.</param>
    internal sealed record Scene(string Title, string Region, IReadOnlyList<Part> Parts, DateTimeOffset Now, DateTimeOffset? HungUntil);

    public static void Map(IEndpointRouteBuilder app)
    {
        var screen = app.MapGroup(Address).WithTags("screen");
        screen.MapGet("/area", ShowArea).Requires(Permission.ReadDuty).WithSummary("驾驶舱：所显示的地区");
        screen
            .MapPost("/key", IssueKey)
            .Requires(Permission.WatchCrews)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("为本浏览器签发驾驶舱的常驻显示密钥");
        screen.MapDelete("/key", RevokeKey).Requires(Permission.ReadDuty).WithSummary("撤销驾驶舱的常驻显示密钥");
    }

    public static bool IsScreenRequest(HttpRequest request) => HttpMethods.IsGet(request.Method) && request.Path.StartsWithSegments(Address);

    /// <summary>The caller for a request from a wall screen. It has the area of the post but no person's id, so no sealed case is shown.</summary>
    public static async Task<Caller?> FindCaller(HttpContext http, Sessions sessions, string? address) =>
        await FindSession(http, sessions) is var (_, account, posts) ? Sessions.CallerOf(account, posts, address) with { PersonId = Kind } : null;

    private static async Task<(Session Session, Account Account, IReadOnlyList<Post> Posts)?> FindSession(HttpContext http, Sessions sessions) =>
        http.Request.Cookies[Cookie] is { } secret ? await sessions.Find(secret, isUserActivity: true, http.RequestAborted, isScreenKey: true) : null;

    private static async Task<Ok<Scene>> ShowArea(
        HttpContext http,
        Sessions sessions,
        SignInDb db,
        IOfficers officers,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        var (area, code) = (db.Caller.Division, db.Caller.DivisionCode);
        var bureau = await officers.FindCovering(code, OrganisationKind.Branch, ct) ?? await officers.FindCovering(code, OrganisationKind.Bureau, ct);
        var parts = area.Length >= 6 ? [] : divisions.ListChildren(area.Length == 0 ? null : code);
        return TypedResults.Ok(
            new Scene(
                bureau?.Name ?? divisions.NameOf(code),
                code[..6],
                [.. parts.Select(part => new Part(part.Code, part.Name))],
                db.Now,
                (await FindSession(http, sessions))?.Session.EndsAt
            )
        );
    }

    private static async Task<Refusal?> IssueKey(Request request, SignInDb db, HttpContext http, CancellationToken ct)
    {
        if (request.Days is < 1 or > MaxDays)
            return Refusal.OfField("screen-days", "days", $"大屏常驻显示的天数应在1到{MaxDays}之间。");
        var (caller, secret) = (db.Caller, Sessions.NewSecret());
        var account = await db.Accounts.AsNoTracking().FirstAsync(each => each.PersonId == caller.PersonId, ct);
        await RemoveSession(db, http, ct);
        db.Sessions.Add(
            new Session
            {
                Hash = Sessions.HashOf(secret),
                AccountId = account.Id,
                PostId = caller.PostId,
                Kind = Kind,
                Name = "驾驶舱",
                CreatedAt = db.Now,
                SeenAt = db.Now,
                EndsAt = db.Now.AddDays(request.Days),
                Address = caller.Address,
            }
        );
        await db.Commit(new AuditRecord("screen.hang", "account", account.Id, $"驾驶舱常驻显示{request.Days}天"), ct);
        http.Response.Cookies.Append(
            Cookie,
            secret,
            new CookieOptions
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Strict,
                Secure = http.Request.IsHttps,
                Path = Address,
                MaxAge = TimeSpan.FromDays(request.Days),
                IsEssential = true,
            }
        );
        return null;
    }

    private static async Task<NoContent> RevokeKey(SignInDb db, HttpContext http, CancellationToken ct)
    {
        await RemoveSession(db, http, ct);
        await db.Commit(new AuditRecord("screen.take-down", "account", db.Caller.PersonId, "结束驾驶舱常驻显示"), ct);
        http.Response.Cookies.Delete(Cookie, new CookieOptions { Path = Address });
        return TypedResults.NoContent();
    }

    private static async Task RemoveSession(SignInDb db, HttpContext http, CancellationToken ct)
    {
        var hash = Sessions.HashOf(http.Request.Cookies[Cookie] ?? "");
        db.Sessions.RemoveRange(await db.Sessions.Where(each => each.Hash == hash && each.Kind == Kind).ToListAsync(ct));
    }
}
