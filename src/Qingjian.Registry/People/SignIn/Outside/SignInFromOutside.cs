using Microsoft.AspNetCore.Authentication;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>统一身份认证登录. The service only establishes the identity: the user still needs a bound account, a post, and a code if the account has a second
/// factor.</summary>
internal static class SignInFromOutside
{
    private const int StartsAnHour = 1200;

    /// <param name="Name">Name of the identity service; null where the installation has none.</param>
    /// <param name="Site">The address of this installation to which the service returns, and at which a sign-in has to begin; empty for any.</param>
    internal sealed record Service(string? Name, string Site);

    internal sealed record Request(string? Code = null);

    public static Refusal TicketExpired { get; } = Refusal.Of("outside-lapsed", "统一身份认证的结果已经过期或用过，请在登录页重新点击相应按钮。");

    public static void Map(IEndpointRouteBuilder app)
    {
        var outside = app.MapGroup(IdentityService.Address).WithTags("session");
        outside.MapGet("/", Show).Open().WithSummary("统一身份认证是否可用");
        outside
            .MapGet("/start", Start)
            .Open()
            .LimitPerHour(StartsAnHour, "当前网络一小时内登录次数过多，请稍后再试，或改用账号和密码登录。")
            .ExcludeFromDescription();
        outside.MapPost("/", Handle).Open().WithSummary("完成统一身份认证登录");
    }

    private static Ok<Service> Show(IOptions<IdentityServiceOptions> options) =>
        TypedResults.Ok(options.Value.Service is { Enabled: true } service ? new Service(service.Name, service.Site) : new(Name: null, ""));

    private static async Task<IResult> Start(string? then, HttpContext http, IOptions<IdentityServiceOptions> options) =>
        options.Value.Service is { Enabled: true } service ? await IdentityService.BeginSignIn(http, service, then) : Refusal.NotFound.ToProblem();

    private static async Task<Outcome<SessionView>> Handle(
        Request request,
        SignInDb db,
        Sessions sessions,
        CredentialChecker credentials,
        Tallies tallies,
        FailedSignIns failures,
        HttpContext http,
        IOptions<IdentityServiceOptions> options,
        CancellationToken ct
    )
    {
        if (await IdentityService.ReadTicket(http, options.Value) is not { } identity)
            return TicketExpired.WithStatus(StatusCodes.Status401Unauthorized);
        var bindings = db.Bindings.Where(binding => binding.LoginProvider == identity.Provider && binding.ProviderKey == identity.Subject);
        if (await db.Accounts.FirstOrDefaultAsync(each => bindings.Any(binding => binding.UserId == each.Id), ct) is not { } account)
        {
            await failures.Record(account: null, identity.Name, "统一身份未绑定账号");
            return Refusal
                .Of("outside-unbound", $"“{identity.Name}”尚未绑定本系统的账号。请用账号和密码登录一次，即可绑定；如无账号，请联系安全管理员。")
                .WithStatus(StatusCodes.Status401Unauthorized);
        }
        var posts = await db.ListHeldPosts(account, ct);
        if (account.Disabled || posts.Count == 0)
        {
            await failures.Record(account, identity.Name, account.Disabled ? "账号已停用" : "没有在任的岗位");
            return Refusal.Of("outside-barred", "您在本系统的账号已停用，或没有在任的岗位，请联系安全管理员。").WithStatus(StatusCodes.Status401Unauthorized);
        }
        if (!(await credentials.VerifyCode(account, string.IsNullOrWhiteSpace(request.Code) ? null : request.Code)).Try(out var codeKind, out var why))
            return why.WithStatus(StatusCodes.Status401Unauthorized);
        if (!await ConsumeTicket(identity, tallies, db, http))
            return TicketExpired.WithStatus(StatusCodes.Status401Unauthorized);
        await credentials.RememberAddress(account);
        return await sessions.Open(new(account, posts, codeKind.Length == 0 ? "统一身份认证" : $"统一身份认证和{codeKind}"), outside: true, http, ct);
    }

    /// <summary>Consumes a ticket; false when it was already used.</summary>
    internal static async Task<bool> ConsumeTicket(IdentityService.OutsideIdentity identity, Tallies tallies, SignInDb db, HttpContext http)
    {
        await http.SignOutAsync(IdentityService.TicketScheme);
        return await tallies.Add(new(TallyKind.Spent, identity.Id), db.Now + 2 * IdentityService.TicketLifetime) == 1;
    }
}
