using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Lets the security administrator restore access for another user who cannot sign in, never for the administrator's own account.</summary>
internal static class RestoreAccess
{
    internal sealed record Request([FormField("理由", Hint = "请先当面或电话核实是本人，并填写核实方式")] string Reason);

    public static void Map(RouteGroupBuilder accounts)
    {
        accounts
            .MapPost("/{id}/factor/reset", ResetFactor)
            .Requires(Permission.ManagePeople)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("重置账号的动态码");
        accounts.MapPost("/{id}/unlock", Unlock).Requires(Permission.ManagePeople).WithSummary("解除账号的锁定");
    }

    private static async Task<Refusal?> ResetFactor(
        string id,
        Request request,
        SignInDb db,
        SecondFactors factors,
        CredentialChecker credentials,
        CancellationToken ct
    )
    {
        if (await AccountEndpoints.QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct) is not { } account)
            return Refusal.NotFound;
        if (ValidateRequest(account, request, db) is { } why)
            return why;
        await RemoveFactor(account, db, factors, ct);
        await db.Commit(new AuditRecord("factor.reset", "account", id, $"重置动态码 {account.UserName}") { Reason = request.Reason }, ct);
        await credentials.Unlock(account);
        return null;
    }

    /// <summary>Resets the second factor of the only security administrator, whom nobody can help in the console. Only the operator of the server can do
    /// this.</summary>
    public static async Task<Refusal?> ResetFactorOnServer(string userName, IServiceProvider scope, CancellationToken ct)
    {
        var db = scope.GetRequiredService<SignInDb>();
        var account = await scope.GetRequiredService<Microsoft.AspNetCore.Identity.UserManager<Account>>().FindByNameAsync(userName);
        if (account is null || !(await db.ListHeldPosts(account, ct)).Exists(post => post.Role == Role.SecurityAdministrator))
            return Refusal.Of("no-security-administrator", $"“{userName}”不是安全管理员的账号。其他人的动态码请安全管理员在页面上重置。");
        await RemoveFactor(account, db, scope.GetRequiredService<SecondFactors>(), ct);
        await db.Commit(new AuditRecord("factor.reset", "account", account.Id, $"重置动态码 {account.UserName}") { Reason = "在服务器上执行命令" }, ct);
        await scope.GetRequiredService<CredentialChecker>().Unlock(account);
        return null;
    }

    /// <summary>Removes the second factor of an account with its sessions; the caller commits.</summary>
    internal static async Task RemoveFactor(Account account, SignInDb db, SecondFactors factors, CancellationToken ct)
    {
        var id = account.Id;
        await factors.Remove(account, ct);
        // An intruder may have bound an outside identity to the account.
        db.Bindings.RemoveRange(await db.Bindings.Where(binding => binding.UserId == id).ToListAsync(ct));
        db.Sessions.RemoveRange(await db.Sessions.Where(s => s.AccountId == id).ToListAsync(ct));
    }

    [Signals("inbox")]
    private static async Task<Refusal?> Unlock(string id, Request request, SignInDb db, CredentialChecker credentials, CancellationToken ct)
    {
        if (await AccountEndpoints.QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct) is not { } account)
            return Refusal.NotFound;
        if (ValidateRequest(account, request, db) is { } why)
            return why;
        await db.Commit(new AuditRecord("account.unlock", "account", id, $"解除锁定 {account.UserName}") { Reason = request.Reason }, ct);
        await credentials.Unlock(account);
        return null;
    }

    private static Refusal? ValidateRequest(Account account, Request request, SignInDb db) =>
        db.Caller.Is(account.PersonId) ? Refusal.Of("own-account", "自己的账号请由另一位安全管理员办理。") : FormFields.Validate(request);
}
