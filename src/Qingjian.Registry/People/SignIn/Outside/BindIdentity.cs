using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>绑定统一身份: binds one subject of the identity service to one account. Names are never compared, because two people may have the same name.</summary>
internal static class BindIdentity
{
    internal sealed record Request(
        [FormField(
            "统一身份的标识",
            Optional = true,
            MaxLength = 200,
            Hint = "认证服务给此人的唯一标识，不是姓名；留空则解除绑定。改动后，此人经统一身份认证的登录立即结束"
        )]
            string? Subject
    );

    public static void Map(IEndpointRouteBuilder app, RouteGroupBuilder accounts)
    {
        app.MapGroup(IdentityService.Address)
            .MapPost("/bind", BindOwnAccount)
            .Requires(Permission.SignedIn)
            .WithTags("session")
            .WithMetadata(Reauthentication.Always)
            .WithSummary("把统一身份绑定到本人的账号");
        accounts
            .MapPost("/{id}/outside", BindOtherAccount)
            .Requires(Permission.ManagePeople)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("为账号绑定统一身份");
    }

    // Within the last minutes the user has proved both the identity at the service and the password of the account.
    private static async Task<Refusal?> BindOwnAccount(
        SignInDb db,
        Sessions sessions,
        Tallies tallies,
        HttpContext http,
        IOptions<IdentityServiceOptions> options,
        CancellationToken ct
    )
    {
        if (await IdentityService.ReadTicket(http, options.Value) is not { } identity)
            return SignInFromOutside.TicketExpired;
        var (account, provider) = (await sessions.LoadAccount(ct), identity.Provider);
        if (await db.Bindings.AnyAsync(binding => binding.UserId == account.Id && binding.LoginProvider == provider, ct))
            return Refusal.Of("outside-other", "该账号已经绑定了统一身份。如需更换，请安全管理员先解除。");
        return await SignInFromOutside.ConsumeTicket(identity, tallies, db, http)
            ? await SaveBinding(account, provider, identity.Subject, db, ct)
            : SignInFromOutside.TicketExpired;
    }

    private static async Task<Refusal?> BindOtherAccount(
        string id,
        Request request,
        SignInDb db,
        IOptions<IdentityServiceOptions> options,
        CancellationToken ct
    )
    {
        if (await AccountEndpoints.QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct) is not { } account)
            return Refusal.NotFound;
        if (db.Caller.Is(account.PersonId))
            return Refusal.Of("own-account", "自己的账号请由另一位安全管理员办理。");
        if (options.Value.Service is not { } service)
            return Refusal.Of("outside-missing", "本系统未接入统一身份认证，请先在“统一身份认证”页设置。");
        return FormFields.Validate(request) is { } fault ? fault : await SaveBinding(account, service.Key, UserInput.Line(request.Subject), db, ct);
    }

    private static async Task<Refusal?> SaveBinding(Account account, string provider, string subject, SignInDb db, CancellationToken ct)
    {
        if (await db.Bindings.AnyAsync(binding => binding.LoginProvider == provider && binding.ProviderKey == subject, ct))
            return Refusal.OfField("outside-taken", "subject", "该统一身份已经绑定了账号。如需改绑，请先在原账号上解除。");
        db.Bindings.RemoveRange(await db.Bindings.Where(binding => binding.UserId == account.Id).ToListAsync(ct));
        db.Sessions.RemoveRange(await db.Sessions.Where(session => session.AccountId == account.Id && session.Outside).ToListAsync(ct));
        if (subject.Length > 0)
            db.Bindings.Add(
                new()
                {
                    LoginProvider = provider,
                    ProviderKey = subject,
                    UserId = account.Id,
                }
            );
        var audit = new AuditRecord("account.outside", "account", account.Id, $"{(subject.Length > 0 ? "绑定" : "解除")}统一身份 {account.UserName}");
        await db.Commit(audit with { Reason = subject.Length > 0 ? $"{provider} {subject}" : null }, ct);
        return null;
    }
}
