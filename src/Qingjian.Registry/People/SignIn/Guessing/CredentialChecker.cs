using Microsoft.AspNetCore.Identity;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn.Guessing;

/// <summary>Verifies passwords and codes, and limits the attempts so that guessing fails but does not lock the owner out: the owner can sign in from an address
/// used before, and from anywhere with a code. Unknown user names are counted like real ones. Nothing here can be cancelled, because a client that disconnects
/// must be counted too.</summary>
internal sealed class CredentialChecker(
    SignInDb db,
    UserManager<Account> users,
    Policies policies,
    Tallies tallies,
    SecondFactors factors,
    FailedSignIns failures
)
{
    private static readonly TimeSpan LongestLock = TimeSpan.FromHours(4),
        KnownAddressLifetime = TimeSpan.FromDays(90);

    private static readonly TallyKind[] LockingKinds = [TallyKind.Pair, TallyKind.Account, TallyKind.Code, TallyKind.Again];

    /// <param name="By">How the user authenticated, for the audit log.</param>
    internal sealed record Admitted(Account Account, IReadOnlyList<Post> Posts, string By);

    public static Refusal CodeWanted { get; } = Refusal.Of("code-wanted", "请输入验证器上的六位动态码；如手机不在身边，可以输入一个恢复码。");

    private static readonly Refusal CodeWrong = Refusal.Of("code-wrong", "动态码不对或已经用过。请等待下一个动态码，并核对手机的时间；连续输错会暂时锁定。");

    private static readonly Refusal SignInFailed = Refusal.Of(
        "sign-in-failed",
        "用户名或密码不正确，或账号暂时不能登录。连续失败会暂时锁定，已设置动态码的用户可同时输入动态码登录；忘记密码请联系安全管理员。"
    );

    private string Source => Tallies.NormaliseAddress(db.Caller.Address);

    /// <summary>Returns 429 for an address that has failed too often, unless this user name has signed in from it before; otherwise null.</summary>
    public async Task<Refusal?> CheckAddressLimit(string name, HttpContext http)
    {
        var policy = await policies.GetCurrent(CancellationToken.None);
        if (
            await tallies.Read(new(TallyKind.Address, "", Source)) is not { } addressFailures
            || addressFailures.Count < policy.TriesOfAddress
            || await IsKnownAddress(name)
        )
            return null;
        await failures.CountForSummary(null);
        return RetryLater.Refuse(http, addressFailures.Until - db.Now, Refusal.Of("too-many-sign-ins", "该网络地址登录失败的次数过多，请十分钟后再试。"));
    }

    /// <summary>Authenticates a user by name and password, and by a code if the account has a second factor.</summary>
    public async Task<Outcome<Admitted>> Admit(string name, string password, string? code)
    {
        var policy = await policies.GetCurrent(CancellationToken.None);
        var (pause, subject) = (TimeSpan.FromMinutes(policy.LockMinutes), Tallies.NormaliseName(name));
        var (pairKey, accountKey) = (new TallyKey(TallyKind.Pair, subject, Source), new TallyKey(TallyKind.Account, subject));
        var account = await users.FindByNameAsync(name);
        var pairAttempt = await tallies.ReserveAttempt(pairKey, policy.Tries, pause, LongestLock);
        var accountAttempt = pairAttempt == 0 ? 0 : await tallies.ReserveAttempt(accountKey, policy.TriesOfAccount, pause, pause);
        var isUnlocked = accountAttempt > 0 || (pairAttempt > 0 && await IsKnownAddress(name));
        // An attempt that is not verified is not counted against the address, which may be the owner's.
        if (pairAttempt > 0 && !isUnlocked)
            await tallies.Subtract(pairKey);

        // While the account is locked, password and code are verified together, and the response does not say which was wrong.
        var mayVerify = isUnlocked || (account is { TwoFactorEnabled: true } && code is not null);
        var isCorrect = await IsPasswordCorrect(mayVerify ? account : null, password);
        var posts = isCorrect ? await db.ListHeldPosts(account!, CancellationToken.None) : [];
        if (account is null || !isCorrect || account.Disabled || posts.Count == 0)
        {
            var why =
                account is null ? "未找到该账号"
                : !isCorrect
                    ? isUnlocked ? "密码不正确"
                        : "锁定期间"
                : account.Disabled ? "账号已停用"
                : "没有在任的岗位";
            await failures.Note(account, subject, why);
            if (account is not null && accountAttempt == policy.TriesOfAccount)
                await failures.RaiseAlarm(account, $"累计输错密码{accountAttempt}次");
            return SignInFailed;
        }

        if (accountAttempt > 0)
            await tallies.Subtract(accountKey);
        if (isUnlocked)
            await tallies.Subtract(pairKey);
        if (!(await VerifyCode(account, code)).Try(out var codeKind, out var refused))
            return isUnlocked ? refused : SignInFailed;
        await tallies.Clear(pairKey);
        await RememberAddress(account);
        return new Admitted(account, posts, codeKind.Length == 0 ? "" : $"密码和{codeKind}");
    }

    /// <summary>Verifies the second factor of a user who has passed the first step.</summary>
    /// <returns>The Chinese name of the kind of code given; empty for an account without a second factor.</returns>
    public async Task<Outcome<string>> VerifyCode(Account account, string? code)
    {
        if (!account.TwoFactorEnabled)
            return "";
        if (code is null)
            return CodeWanted;
        if (await factors.CannotCheck(account, code))
            return Refusal.OfField("key-lost", "code", "服务器上的密封密钥丢失，暂时不能核对动态码。请改用恢复码登录，并请系统管理员从备份放回密钥。");
        var (policy, key) = (await policies.GetCurrent(CancellationToken.None), new TallyKey(TallyKind.Code, Tallies.NormaliseName(account.UserName!)));
        var attempt = await tallies.ReserveAttempt(key, policy.Tries, TimeSpan.FromMinutes(policy.LockMinutes), LongestLock);
        if (attempt > 0 && await factors.ConsumeCode(account, code) is { } codeKind)
        {
            await tallies.Clear(key);
            return codeKind;
        }
        await failures.Note(account, key.Subject, attempt > 0 ? "动态码不正确" : "动态码锁定期间");
        if (attempt == policy.Tries)
            await failures.RaiseAlarm(account, $"连续输错动态码{attempt}次，密码可能已经泄露");
        return CodeWrong;
    }

    /// <summary>Whether a signed-in user has entered the correct password; null after too many attempts.</summary>
    public async Task<bool?> VerifyPassword(Account account, string password)
    {
        var (policy, key) = (await policies.GetCurrent(CancellationToken.None), new TallyKey(TallyKind.Again, Tallies.NormaliseName(account.UserName!)));
        var attempt = await tallies.ReserveAttempt(key, policy.Tries, TimeSpan.FromMinutes(policy.LockMinutes), LongestLock);
        if (attempt == 0)
            return null;
        var isCorrect = await IsPasswordCorrect(account, password);
        if (isCorrect)
            await tallies.Clear(key);
        else if (attempt == policy.Tries)
            await failures.RaiseAlarm(account, $"在已登录的会话中连续输错密码{attempt}次");
        return isCorrect;
    }

    /// <summary>Which of these normalised user names are locked by any counter.</summary>
    public async Task<List<string>> ListLocked(List<string> subjects, CancellationToken ct)
    {
        var policy = await policies.GetCurrent(ct);
        var (maxTries, maxAccountTries) = (policy.Tries, policy.TriesOfAccount);
        return await tallies
            .QueryUnexpired()
            .Where(tally =>
                LockingKinds.Contains(tally.Kind)
                && subjects.Contains(tally.Subject)
                && tally.Count >= (tally.Kind == TallyKind.Account ? maxAccountTries : maxTries)
            )
            .Select(tally => tally.Subject)
            .Distinct()
            .ToListAsync(ct);
    }

    /// <summary>Lifts the locks of an account and clears its alarm.</summary>
    public Task Unlock(Account account)
    {
        var subject = Tallies.NormaliseName(account.UserName!);
        return db.Tallies.Where(tally => (LockingKinds.Contains(tally.Kind) || tally.Kind == TallyKind.Alarm) && tally.Subject == subject).ExecuteDeleteAsync();
    }

    private async Task<bool> IsPasswordCorrect(Account? account, string password)
    {
        if (account is { PasswordHash: not null })
            return await users.CheckPasswordAsync(account, password);
        // Hashes the password anyway, so that the response time does not reveal whether the account exists.
        users.PasswordHasher.HashPassword(new Account { PersonId = "", DisplayName = "" }, password);
        return false;
    }

    private async Task<bool> IsKnownAddress(string name) => await tallies.Read(new(TallyKind.Known, Tallies.NormaliseName(name), Source)) is not null;

    /// <summary>Remembers that the account has signed in from this address.</summary>
    public async Task RememberAddress(Account account) =>
        await tallies.ReserveAttempt(
            new(TallyKind.Known, Tallies.NormaliseName(account.UserName!), Source),
            int.MaxValue,
            KnownAddressLifetime,
            KnownAddressLifetime
        );
}
