using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>An empty installation prints a one-time link at start; whoever opens it creates the first security administrator, who creates all others.</summary>
internal static class FirstAdministrator
{
    /// <param name="SmallOffice">The first administrator holds all three administrative roles, and may ask the head for further posts.</param>
    /// <param name="NoLoggers">The bureau receives no data from loggers.</param>
    internal sealed record Request(string Code, string Name, string UserName, string Password, bool SmallOffice = false, bool NoLoggers = false);

    private static readonly (Role Role, string Title)[] Roles =
    [
        (Role.SecurityAdministrator, "安全管理员"),
        (Role.SystemAdministrator, "系统管理员"),
        (Role.AuditAdministrator, "审计管理员"),
    ];

    /// <summary>The code of the link when the installation has no account yet; null otherwise.</summary>
    public static async Task<string?> Code(SignInDb db, SetupCode code, CancellationToken ct) => await db.Accounts.AnyAsync(ct) ? null : code.Value;

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api").MapPost("/setup", Handle).Open().WithTags("session").WithSummary("创建首个管理员");

    private static async Task<Refusal?> Handle(
        Request request,
        SetupCode code,
        SignInDb db,
        Accounts accounts,
        Policies policies,
        CallerContext caller,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var isCodeCorrect = CryptographicOperations.FixedTimeEquals(
            System.Text.Encoding.UTF8.GetBytes(request.Code),
            System.Text.Encoding.UTF8.GetBytes(code.Value)
        );
        if (!isCodeCorrect || await db.Accounts.AnyAsync(ct))
            return Refusal.Of(
                "setup-code",
                "链接无效或已经用过。清鉴每次启动均会更换链接，请在服务器上执行 sudo qingjian address 查看；已有管理员时请直接登录。"
            );
        caller.Current = Caller.System;
        var person = NewId.Make();
        if (!(await accounts.Create(request.UserName, request.Password, person, request.Name)).Try(out var account, out var why))
            return why;
        // No head exists yet who could approve these posts. Having the link shows that the user runs the server, which is the authority for them.
        List<Post> posts =
        [
            .. from each in Roles.Take(request.SmallOffice ? Roles.Length : 1)
            select new Post
            {
                Id = NewId.Make(),
                PersonId = person,
                Title = each.Title,
                Role = each.Role,
                OrganisationName = "本单位",
                Division = "000000",
                DivisionName = "全部",
                Since = db.Today,
            },
        ];
        db.Posts.AddRange(posts);
        db.Office.Add(new() { Small = request.SmallOffice, NoLoggers = request.NoLoggers });
        var policy = db.Policies.Add(new() { Rules = PolicyLines.RaiseToLevelThree(SignInPolicy.Initial) }).Entity.Rules;
        if (PasswordRules.CheckPassword(policy, account, posts, request.Password) is { } passwordFault)
            return Refusal.OfField("weak-password", "password", passwordFault);
        account.PasswordSince = clock.GetUtcNow();
        db.Add(new OpeningMark { BegunAt = clock.GetUtcNow() });
        await db.Commit(
            new AuditRecord(
                "account.first",
                "account",
                account.Id,
                request.SmallOffice ? "创建首个管理员，兼任三员；允许管理员经批准兼任其他岗位" : "创建首个安全管理员"
            ),
            ct
        );
        await policies.Reload(ct);
        return null;
    }
}
