using Microsoft.AspNetCore.Identity;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Creates accounts and gives posts, under the rule that the three administrators (三员) are different people and hold no business post. A small office
/// may combine the roles with the head's approval.</summary>
internal sealed class Accounts(SignInDb db, UserManager<Account> users)
{
    public static readonly Role[] Administrators = [Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator];

    /// <summary>Work in these roles is assigned to a registered person, so an account without one receives none.</summary>
    public static readonly Role[] RolesNeedingPerson =
    [
        Role.BureauLeader,
        Role.EnforcementLead,
        Role.EnforcementOfficer,
        Role.CaseReviewer,
        Role.LegalReviewer,
        Role.MonitoringEngineer,
        Role.SupervisionOfficer,
        Role.OfficeClerk,
        Role.GridWorker,
    ];

    private static readonly Role[] EnterpriseRoles = [Role.Enterprise, Role.EnterpriseClerk];

    /// <summary>Adds an account to the pending changes; the caller commits. One without a password gets it from <see cref="FirstPasswords"/>.</summary>
    public async Task<Outcome<Account>> Create(string name, string? password, string personId, string displayName)
    {
        var account = new Account
        {
            Id = NewId.Make(),
            UserName = name.Trim(),
            PersonId = personId,
            DisplayName = displayName,
            LockoutEnabled = true,
            SecurityStamp = NewId.Make(),
        };
        var result = password is null ? await users.CreateAsync(account) : await users.CreateAsync(account, password);
        if (result.Succeeded)
            return account;
        var firstError = result.Errors.First();
        return firstError.Code == nameof(IdentityErrorDescriber.DuplicateUserName)
            ? Refusal.OfField("account-name-taken", "name", $"登录名“{name}”已被使用，请更换。")
            : Refusal.OfField(
                "account-input",
                "password",
                firstError.Code == "weak-password" ? firstError.Description : $"登录名或密码不符合要求（{firstError.Code}）。"
            );
    }

    /// <summary>Adds a post to the pending changes. A post that combines an administrator's role with another is refused, or in a small office awaits the
    /// head's approval. A post for a namesake of the administrator who gives it also awaits approval.</summary>
    public async Task<Outcome<Post>> GivePost(Post post, CancellationToken ct)
    {
        if (EnterpriseRoles.Contains(post.Role) == string.IsNullOrEmpty(post.EnterpriseId))
            return Refusal.OfField("post-enterprise", "enterpriseId", "企业岗位须指明所属企业，其他岗位不能指定企业。");
        if (post.Until < post.Since)
            return Refusal.OfField("post-days", "until", "代理的截止日不能早于起始日，也不能早于今天。");
        var storedPosts = await db.Posts.Where(p => p.PersonId == post.PersonId).ToListAsync(ct);
        var roles = storedPosts
            .Concat(db.Posts.Local.Where(p => p.PersonId == post.PersonId))
            .Where(p => p.Until is null || p.Until >= post.Since)
            .Select(p => p.Role)
            .Append(post.Role)
            .ToList();
        var mixesRoles = MixesAdministratorRole(roles);
        if (mixesRoles && CheckRoleSeparation(roles, await db.IsSmallOffice(ct)) is { } why)
            return why;
        if (mixesRoles || await IsForNamesake(post, ct))
            post.AwaitApproval();
        db.Posts.Add(post);
        return post;
    }

    /// <summary>Whether the roles combine an administrator's role with any other role.</summary>
    public static bool MixesAdministratorRole(IEnumerable<Role> roles) =>
        roles.Distinct().ToList() is { Count: > 1 } all && all.Exists(Administrators.Contains);

    /// <summary>Why one person may not hold these roles; null when he may.</summary>
    public static Refusal? CheckRoleSeparation(IReadOnlyList<Role> roles, bool smallOffice) =>
        !MixesAdministratorRole(roles) ? null
        : roles.Contains(Role.BureauLeader)
            ? Refusal.OfField("administrators-apart", "role", "三员分立：局领导批准和监督管理员的操作，本人不能担任管理员。请先将管理员的岗位交给另一人。")
        : !roles.All(role => Administrators.Contains(role) || RolesNeedingPerson.Contains(role))
            ? Refusal.OfField("administrators-apart", "role", "三员分立：管理员不能兼任企业或其他单位的岗位。")
        : smallOffice ? null
        : Refusal.OfField(
            "administrators-apart",
            "role",
            "系统、安全、审计管理员三员分立：同一人不能兼任其中两员，也不能兼任业务岗位。如人员不足，请局领导先在“管理员兼任”中允许兼任。"
        );

    /// <summary>Whether the caller is a security administrator and the given person is somebody else with the same name.</summary>
    public static bool IsNamesake(Caller caller, string personId, string name) =>
        caller.Role == Role.SecurityAdministrator && !caller.Is(personId) && UserInput.NameKey(name) == UserInput.NameKey(caller.Name);

    /// <summary>The refusal of giving one's own name to an account that already has posts.</summary>
    public static Refusal RefuseOwnName(string field) =>
        Refusal.OfField("own-name", field, "这会使另一个账号与您同名。如确为不同人员，请由另一位安全管理员办理；如本人需兼任，请为本人账号申请岗位。");

    private async Task<bool> IsForNamesake(Post post, CancellationToken ct)
    {
        if (db.Caller.Role != Role.SecurityAdministrator || !RolesNeedingPerson.Contains(post.Role))
            return false;
        var person = post.PersonId;
        var accountNames = await db.Accounts.Where(each => each.PersonId == person).Select(each => each.DisplayName).ToListAsync(ct);
        var personNames = await db.Tenures.Where(each => each.Id == person).Select(each => each.Name).ToListAsync(ct);
        return db
            .Accounts.Local.Where(each => each.PersonId == person)
            .Select(each => each.DisplayName)
            .Concat(accountNames)
            .Concat(personNames)
            .Any(name => IsNamesake(db.Caller, person, name));
    }

    /// <summary>Moves an account with its posts to a person who has no account. Its past actions stay recorded under the former person id, which the account
    /// stores.</summary>
    public async Task MoveToPerson(Account account, string personId, CancellationToken ct)
    {
        var former = account.PersonId;
        foreach (var post in await db.Posts.Where(p => p.PersonId == former).ToListAsync(ct))
            post.PersonId = personId;
        (account.PersonId, account.FormerPersonId, account.ConcurrencyStamp) = (personId, former, NewId.Make());
    }
}
