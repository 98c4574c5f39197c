using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>关联人员: links an account that belongs to nobody to a registered person, with its password, its posts and its past actions.</summary>
internal static class JoinAccount
{
    /// <param name="PersonId">Null undoes a wrong link.</param>
    internal sealed record Request(string? PersonId);

    [Signals("people")]
    public static async Task<Refusal?> Handle(string id, Request request, SignInDb db, RegistryDb registry, Accounts accounts, CancellationToken ct)
    {
        if (await AccountEndpoints.QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct) is not { } account)
            return Refusal.NotFound;
        var result = request.PersonId is { } person
            ? await LinkAccount(account, person, db, registry, accounts, ct)
            : await UnlinkAccount(account, registry, accounts, ct);
        if (!result.Try(out var audit, out var why))
            return why;
        await db.Commit(audit, ct);
        return null;
    }

    private static async Task<Outcome<AuditRecord>> LinkAccount(
        Account account,
        string personId,
        SignInDb db,
        RegistryDb registry,
        Accounts accounts,
        CancellationToken ct
    )
    {
        if (await registry.People.AsNoTracking().SingleOrDefaultAsync(p => p.Id == personId, ct) is not { } person)
            return Refusal.OfField("join-person", "personId", "请选择管辖范围内的人员。");
        if (await registry.People.IgnoreQueryFilters().AnyAsync(p => p.Id == account.PersonId, ct))
            return Refusal.Of("join-joined", "该账号已关联人员档案，不能重复关联。");
        await db.ClaimUnique(["account", personId], ct);
        if (await db.Accounts.AnyAsync(other => other.PersonId == personId, ct))
            return Refusal.OfField("account-exists", "personId", $"{person.Name}已经有账号。一人只用一个账号，请将岗位授予已有账号，再停用本账号。");
        if (!(await db.Posts.Where(post => post.PersonId == account.PersonId).Select(post => post.Role).ToListAsync(ct)).TrueForAll(PostWords.IsStaffRole))
            return Refusal.Of("join-outside", "企业和其他机关的账号不关联本单位的人员档案。");
        if (!db.Caller.Is(account.PersonId) && Accounts.IsNamesake(db.Caller, personId, person.Name))
            return Accounts.RefuseOwnName("personId");
        var title = $"账号 {account.UserName}（{account.DisplayName}）关联人员{person.Name}";
        await accounts.MoveToPerson(account, personId, ct);
        (account.FormerName, account.DisplayName) = (account.DisplayName, person.Name);
        return new AuditRecord("account.join", "account", account.Id, title);
    }

    private static async Task<Outcome<AuditRecord>> UnlinkAccount(Account account, RegistryDb registry, Accounts accounts, CancellationToken ct)
    {
        if (account.FormerPersonId is not { } former)
            return Refusal.Of("join-none", "该账号不是后来关联的，没有可撤销的关联。");
        // The account's submissions stay recorded under the person's id, so once unlinked it could approve them itself.
        if (await registry.AwaitsAnotherThan(account.PersonId, ct))
            return Refusal.Of(
                "join-submitted",
                $"该账号以{account.DisplayName}的名义办理的事项仍在等待审批。请使用人在“已办”中找到并取回，或待审批结束后再撤销关联；其间可以停用账号。"
            );
        var title = $"撤销账号 {account.UserName} 与人员{account.DisplayName}的关联";
        await accounts.MoveToPerson(account, former, ct);
        (account.FormerPersonId, account.FormerName, account.DisplayName) = (null, null, account.FormerName ?? account.DisplayName);
        return new AuditRecord("account.part", "account", account.Id, title);
    }
}
