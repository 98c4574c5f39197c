using Microsoft.AspNetCore.Identity;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>修改口令: the person's own. All other sessions and tokens of the account end; the one in use stays.</summary>
internal static class ChangePassword
{
    /// <param name="Current">May be empty directly after the sign-in with a first password.</param>
    internal sealed record Request(string Current, string Password);

    public static async Task<Refusal?> Handle(
        Request request,
        SignInDb db,
        UserManager<Account> users,
        CredentialChecker credentials,
        Policies policies,
        Sessions sessions,
        HttpContext http,
        CancellationToken ct
    )
    {
        using var turn = await HashingLine.Enter(ct);
        if (turn is null)
            return Refusal.TooMany;
        var personId = db.Caller.PersonId;
        var account = await sessions.LoadAccount(ct);
        if (request.Current.Length == 0 && !sessions.InUse.CameWithSlip(account, db.Now))
            return Refusal.OfField("password-current", "current", "请填写原密码。");
        if ((request.Current.Length == 0 ? true : await credentials.VerifyPassword(account, request.Current)) is not { } isCorrect)
            return Refusal.OfField("password-locked", "current", "原密码连续输错，已暂时锁定，请稍后再试；忘记密码请联系安全管理员。");
        if (!isCorrect)
        {
            await db.Commit(new AuditRecord("account.password-fail", "account", account.Id, "修改密码时原密码不对"), ct);
            return Refusal.OfField("password-current", "current", "原密码不正确，请重新输入；连续输错会暂时锁定。");
        }
        var policy = await policies.GetCurrent(ct);
        var posts = await db.Posts.AsNoTracking().Where(p => p.PersonId == personId).ToListAsync(ct);
        if (PasswordRules.CheckPassword(policy, account, posts, request.Password) is { } why)
            return Refusal.OfField("weak-password", "password", why);
        if (await WasUsed(account, request.Password, policy.Remembered, db, users, ct))
            return Refusal.OfField("password-reused", "password", $"新密码不能与当前密码或最近 {policy.Remembered} 次用过的密码相同。");

        SetPassword(account, request.Password, mustChange: false, db, users);
        var currentHash = Sessions.HashOf(Sessions.ReadSecret(http.Request)!);
        db.Sessions.RemoveRange(await db.Sessions.Where(s => s.AccountId == account.Id && s.Hash != currentHash).ToListAsync(ct));
        await db.Commit(new AuditRecord("account.own-password", "account", account.Id, "修改本人密码"), ct);
        return null;
    }

    /// <summary>Sets a new password and stores the hash of the former one; the caller commits.</summary>
    internal static void SetPassword(Account account, string password, bool mustChange, SignInDb db, UserManager<Account> users)
    {
        if (account.PasswordHash is { } former)
            db.OldPasswords.Add(
                new OldPassword
                {
                    Id = NewId.Make(),
                    AccountId = account.Id,
                    Hash = former,
                    Until = db.Now,
                }
            );
        account.PasswordHash = users.PasswordHasher.HashPassword(account, password);
        account.SecurityStamp = NewId.Make();
        (account.MustChange, account.PasswordSince) = (mustChange, db.Now);
    }

    private static async Task<bool> WasUsed(Account account, string password, int remembered, SignInDb db, UserManager<Account> users, CancellationToken ct)
    {
        var formerHashes = await db
            .OldPasswords.AsNoTracking()
            .Where(o => o.AccountId == account.Id)
            .OrderByDescending(o => o.Until)
            .Take(remembered)
            .Select(o => o.Hash)
            .ToListAsync(ct);
        return formerHashes
            .Append(account.PasswordHash!)
            .Any(hash => users.PasswordHasher.VerifyHashedPassword(account, hash, password) != PasswordVerificationResult.Failed);
    }
}
