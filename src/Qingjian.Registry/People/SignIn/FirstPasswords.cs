using Microsoft.AspNetCore.Identity;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>The slip printed for one account. The password exists only in this response: only its hash is stored.</summary>
/// <param name="Address">The sign-in address for an enterprise, whose computers are outside the office: empty without a public address, and null for the
/// bureau's own people.</param>
internal sealed record PasswordSlip(string AccountId, string Name, string Unit, IReadOnlyList<string> Posts, string UserName, string Password, string? Address);

/// <summary>Generates first passwords, which have to be changed at the first sign-in.</summary>
internal sealed class FirstPasswords(SignInDb db, UserManager<Account> users, Policies policies, PublicSite site)
{
    /// <summary>The most passwords in one call: each takes a tenth of a second of one core while the user waits.</summary>
    public const int MaxPerCall = 200;

    // Leaves out characters that are confused on paper: 0 O o, 1 I l, 2 Z, 5 S, 8 B.
    private const string Symbols = "ACDEFGHJKLMNPQRTUVWXYabcdefghjkmnpqrtuvwxy34679";
    private const int GroupLength = 4;

    /// <summary>Generates and sets a new first password; the caller commits.</summary>
    public async Task<PasswordSlip> IssuePassword(Account account, IReadOnlyList<Post> posts, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        var policy = await policies.GetCurrent(ct);
        // Three groups make 14 characters.
        var groups = Math.Max(3, (Math.Max(policy.LeastLength, policy.LeastLengthOfAdministrators) + GroupLength + 1) / (GroupLength + 1));
        string password;
        do password = string.Join('-', Enumerable.Range(0, groups).Select(_ => RandomNumberGenerator.GetString(Symbols, GroupLength)));
        while (PasswordRules.CheckPassword(policy, account, posts, password) is not null);
        ChangePassword.SetPassword(account, password, mustChange: true, db, users);
        var unit = string.Join('、', posts.Select(post => post.OrganisationName).Distinct());
        return new(
            account.Id,
            account.DisplayName,
            unit,
            [.. posts.Select(post => post.Title).Distinct()],
            account.UserName!,
            password,
            posts.Any(post => post.EnterpriseId is not null) ? site.Address("") ?? "" : null
        );
    }
}

/// <summary>重发初始口令: for slips that were lost. A password that its owner has chosen is replaced only when the request says that he forgot it.</summary>
internal static class ReissuePasswords
{
    internal sealed record Request(IReadOnlyList<string> AccountIds, bool Forgotten = false);

    public static async Task<Outcome<List<PasswordSlip>>> Handle(
        Request request,
        SignInDb db,
        FirstPasswords passwords,
        CredentialChecker credentials,
        CancellationToken ct
    )
    {
        var ids = request.AccountIds.Distinct().ToList();
        if (ids.Count is 0 or > FirstPasswords.MaxPerCall)
            return Refusal.OfField("slips-count", "accountIds", $"请选择1至{FirstPasswords.MaxPerCall}个账号。");
        var accounts = await AccountEndpoints.QueryManageable(db).Where(a => ids.Contains(a.Id)).OrderBy(a => a.UserName).ToListAsync(ct);
        if (accounts.Count < ids.Count)
            return Refusal.NotFound;
        if (accounts.Exists(account => db.Caller.Is(account.PersonId)))
            return Refusal.Of("own-account", "自己的密码请在右上角菜单“修改密码”中修改。");
        if (!request.Forgotten && accounts.Find(account => !account.MustChange) is { } accountInUse)
            return Refusal.Of(
                "password-chosen",
                $"{accountInUse.DisplayName}已自行设置密码，不再重发。请刷新后重新选择；如本人忘记密码，请打开其账号“重设密码”。"
            );
        using var turn = await HashingLine.Enter(ct);
        if (turn is null)
            return Refusal.TooMany;
        var people = accounts.ConvertAll(account => account.PersonId);
        var posts = (await db.PostsHeldOn(db.Today).Where(post => people.Contains(post.PersonId)).ToListAsync(ct)).ToLookup(post => post.PersonId);
        var slips = new List<PasswordSlip>();
        foreach (var account in accounts)
            slips.Add(await passwords.IssuePassword(account, [.. posts[account.PersonId]], ct));
        db.Sessions.RemoveRange(await db.Sessions.Where(session => ids.Contains(session.AccountId)).ToListAsync(ct));
        var actionName = request.Forgotten ? "重设密码" : "重发初始密码";
        await db.CommitAll([.. accounts.Select(account => new AuditRecord("account.password", "account", account.Id, $"{actionName} {account.UserName}"))], ct);
        foreach (var account in accounts)
            await credentials.Unlock(account);
        return slips;
    }
}
