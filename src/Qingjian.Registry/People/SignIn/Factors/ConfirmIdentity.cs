using Qingjian.Platform.Core.Audit;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn.Factors;

/// <summary>再次验证身份: asks for the password or a code again, for the calls marked with <see cref="Reauthentication"/>.</summary>
internal static class ConfirmIdentity
{
    private static readonly TimeSpan ProofLifetime = TimeSpan.FromMinutes(5);

    public static bool NeedsConfirmation(this Reauthentication request, Session session, SignInPolicy policy, DateTimeOffset now) =>
        (request == Reauthentication.Always || policy.AsksAgain) && !(session.ProvenAt + ProofLifetime > now);

    public static Refusal RefuseUnconfirmed() =>
        Refusal.Of("confirm-wanted", "该操作须再次验证身份，请输入密码或动态码后再办理。").WithStatus(StatusCodes.Status428PreconditionRequired);

    /// <summary>Applies <see cref="Reauthentication.ByPolicy"/> inside an endpoint of which only some calls grant rights; null when no confirmation is
    /// needed.</summary>
    public static async Task<Refusal?> CheckConfirmed(Sessions sessions, Policies policies, DateTimeOffset now, CancellationToken ct) =>
        Reauthentication.ByPolicy.NeedsConfirmation(sessions.InUse, await policies.GetCurrent(ct), now) ? RefuseUnconfirmed() : null;

    public static async Task<Refusal?> Handle(
        StableConfirmationRequest request,
        SignInDb db,
        Sessions sessions,
        CredentialChecker credentials,
        AuditTrail audit,
        CancellationToken ct
    )
    {
        using var turn = await HashingLine.Enter(ct);
        if (turn is null)
            return Refusal.TooMany;
        var account = await sessions.LoadAccount(ct);
        var auditRecord = new AuditRecord("session.confirm", "account", account.Id, "再次验证身份");
        // No password is as short as a code.
        if (account.TwoFactorEnabled && UserInput.ToHalfWidth(request.Secret).Length <= OneTimeCodes.Digits + 1)
        {
            if (!(await credentials.VerifyCode(account, request.Secret)).Try(out _, out var why))
                return why;
        }
        else if (await credentials.VerifyPassword(account, request.Secret) is not { } isCorrect)
            return Refusal.Of("password-locked", "密码连续输错，已暂时锁定，请稍后再试；忘记密码请联系安全管理员。");
        else if (!isCorrect)
        {
            await audit.RecordRefusal(auditRecord, "密码不正确", CancellationToken.None);
            return Refusal.Of("password-current", "密码不正确，请重新输入；连续输错会暂时锁定。");
        }
        var hash = sessions.InUse.Hash;
        (await db.Sessions.SingleAsync(session => session.Hash == hash, ct)).ProvenAt = db.Now;
        await db.Commit(auditRecord, ct);
        return null;
    }
}
