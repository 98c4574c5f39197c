using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>开通账号: the account of a registered person.</summary>
internal static class OpenAccount
{
    /// <param name="UserName">The user name of the person's account; null while there is none.</param>
    /// <param name="Proposed">A user name that is free.</param>
    /// <param name="Namesakes">Accounts with the person's name that belong to nobody.</param>
    internal sealed record View(string? UserName, bool Disabled, IReadOnlyList<string> Posts, string Proposed, IReadOnlyList<Namesake> Namesakes);

    internal sealed record Namesake(string Id, string UserName);

    /// <param name="UserName">Null takes the proposed one.</param>
    internal sealed record Request(IReadOnlyList<Role> Roles, string? UserName);

    public static async Task<Outcome<View>> Show(string id, CaseTeams teams, CancellationToken ct)
    {
        var roll = await teams.LoadRoll(ct);
        if (!roll.People.TryGetValue(id, out var person) || !roll.IsOwn(person))
            return Refusal.NotFound;
        var ownAccount = roll.Accounts.Where(account => account.PersonId == id).MinBy(account => account.Disabled);
        var namesakes = roll.Accounts.Where(account =>
            roll.IsUnlinked(account) && roll.IsOwn(account) && UserInput.NameKey(account.Name) == UserInput.NameKey(person.Name)
        );
        return new View(
            ownAccount?.UserName,
            ownAccount?.Disabled ?? false,
            [.. roll.ListCurrentPosts(id).Select(post => post.DescribeForAudit()).Order(StringComparer.Ordinal)],
            new UserNames(roll.Accounts.Select(account => account.UserName)).ForPerson(person.Name),
            [.. namesakes.Select(account => new Namesake(account.Id, account.UserName))]
        );
    }

    public static async Task<Outcome<PasswordSlip>> Handle(
        string id,
        Request request,
        RegistryDb db,
        SignInDb signIn,
        StaffAccounts staff,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (await db.People.AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, ct) is not { } person)
            return Refusal.NotFound;
        await signIn.ClaimUnique(["account", id], ct);
        if (await signIn.Accounts.AnyAsync(account => account.PersonId == id, ct))
            return Refusal.Of("account-exists", $"{person.Name}已经有账号。如需增加岗位或重设密码，请到“账号与岗位”办理。");
        if (person.LeftOn < db.Today)
            return Refusal.Of("account-left", $"{person.Name}已经离岗，不能开通账号。如重新上岗，请先在档案中清除离岗日期。");
        if (request.Roles.Count == 0 || !request.Roles.All(PostWords.IsStaffRole))
            return Refusal.OfField("account-roles", "roles", "请选择此人在本单位的岗位。");
        var name = UserInput.ToHalfWidth(request.UserName ?? "") is { Length: > 0 } typed ? typed : (await UserNames.Read(signIn, ct)).ForPerson(person.Name);
        if (UserNames.CheckUserName(name) is { } nameFault)
            return Refusal.OfField("account-input", "userName", nameFault);
        var unit = await db.Organisations.AsNoTracking().SingleAsync(o => o.Id == person.OrganisationId, ct);
        if (!(await staff.OpenWithPosts(person, unit, [.. request.Roles.Distinct()], name, ct)).Try(out var opened, out var why))
            return why;
        await signIn.Commit(opened.Act, ct);
        live.Raise("people");
        return opened.Slip;
    }
}
