using Microsoft.AspNetCore.Identity;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Outside;
using Qingjian.Registry.People.SignIn.Policy;

namespace Qingjian.Registry.People.SignIn;

/// <summary>The security administrator's endpoints for accounts and posts.</summary>
internal static class AccountEndpoints
{
    internal sealed record AccountView(string Id, string UserName, string Name, bool Disabled, bool Locked, IReadOnlyList<PostView> Posts)
    {
        /// <summary>Account in WeCom; null for none.</summary>
        public string? WeCom { get; init; }

        /// <summary>Whether the account has a second factor.</summary>
        public bool HasFactor { get; init; }

        /// <summary>The account's subject at the identity service; null for none.</summary>
        public string? Subject { get; init; }

        /// <summary>The registered person who owns the account; null for none.</summary>
        public string? PersonId { get; init; }

        /// <summary>The account holds a post that needs a registered person, but is not linked to one.</summary>
        public bool Loose { get; init; }

        /// <summary>The account was linked to its person later, which can be undone.</summary>
        public bool Joined { get; init; }

        /// <summary>The owner has not yet replaced the first password.</summary>
        public bool Unused { get; init; }

        /// <summary>The owner's last day has passed, so the account cannot sign in.</summary>
        public bool Left { get; init; }

        /// <summary>The posts that have not ended. Not part of the response.</summary>
        internal IReadOnlyList<PostView> Held { get; init; } = [];
    }

    internal sealed record PostView(
        string Id,
        string Title,
        Role Role,
        string Organisation,
        string DivisionName,
        DateOnly Since,
        DateOnly? Until,
        string Division
    )
    {
        /// <summary>The head has not approved the post, so it has never been in force.</summary>
        public bool Unapproved { get; init; }
    }

    internal sealed record NewAccount(string UserName, string Password, string Name, string? PersonId, NewPost Post);

    internal sealed record NewPost(
        string Title,
        Role Role,
        string? OrganisationId,
        string Organisation,
        string Division,
        string DivisionName,
        string? EnterpriseId,
        DateOnly? Since = null,
        DateOnly? Until = null
    );

    internal sealed record Disabling(bool Disabled, [FormField("理由")] string Reason);

    internal sealed record NewPassword(string Password);

    private static readonly ListDefinition<Account, AccountView> Definition = new(
        "账号与岗位",
        Permission.ManagePeople,
        ("account.export", "list", "accounts"),
        QueryAccounts
    )
    {
        ToRows = Rows,
        BuildExportHead = (ListQuery query) => new ExportHead("账号与岗位", query.Scope),
        IsSelectable = true,
        Sort = "userName",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["userName"] = a => a.UserName, ["name"] = a => a.DisplayName },
        ["name"] = new("姓名", 20),
        ["userName"] = new("账号", 20),
        ["state"] = new(
            "状态",
            a =>
                a.Disabled ? "停用"
                : a.Left ? "已离岗"
                : a.Locked ? "锁定"
                : "正常",
            19
        ),
        ["posts"] = new(
            "岗位",
            a =>
                string.Join(
                    "；",
                    a.Held.Select(p =>
                        $"{p.Organisation} {p.Title}（{p.DivisionName}{(p.Until is { } last ? $"，代理至{last:yyyy-MM-dd}" : "")}{(p.Unapproved ? "，待局领导批准" : "")}）"
                    )
                ),
            60
        )
        {
            EmptyText = "无岗位",
        },
        ["factor"] = new("动态码", a => a.HasFactor ? "已设置" : "未设置", 14),
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var accounts = app.MapGroup("/api/accounts").WithTags("accounts");
        Definition.Map(accounts);
        accounts.MapPost("/", Create).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("新建账号");
        accounts.MapPost("/{id}/posts", GivePost).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("给账号增加岗位");
        accounts
            .MapPost("/{id}/posts/{postId}/end", EndPost)
            .Requires(Permission.ManagePeople)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("结束账号的一个岗位");
        accounts.MapPost("/{id}/disabled", Disable).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("停用或启用账号");
        accounts.MapPost("/{id}/password", SetPassword).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("重设账号的密码");
        RestoreAccess.Map(accounts);
        BindIdentity.Map(app, accounts);
        var policy = app.MapGroup("/api/sign-in-policy").WithTags("accounts");
        policy.MapGet("/", ShowPolicy.Handle).Requires(Permission.ManagePeople).WithSummary("登录策略及其与等保三级的差距");
        policy.MapPut("/", ChangePolicy.Handle).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("修改登录策略");
        app.MapGroup("/api").MapGet("/roles", RoleMatrix.Handle).Requires(Permission.ReadSettings).WithTags("accounts").WithSummary("角色与职责对照表");
    }

    // The accounts that the caller may manage. An administrator of a city sees and gives only posts within the city, and cannot change an account with any post
    // outside it.
    internal static IQueryable<Account> QueryManageable(SignInDb db)
    {
        var scope = db.ScopeOfCaller;
        return db.Accounts.Where(a => !db.Posts.Any(p => p.PersonId == a.PersonId && !p.Division.StartsWith(scope)));
    }

    // The ids of all registered people, and of unregistered people who hold a post that needs a registered person.
    private static async Task<(HashSet<string> Registered, List<string> Loose)> LoadOwnerIds(SignInDb db, RegistryDb registry, CancellationToken ct)
    {
        var registered = await registry.People.IgnoreQueryFilters().Select(p => p.Id).ToHashSetAsync(ct);
        var (today, roles) = (db.Today, Accounts.RolesNeedingPerson.ToList());
        var postHolderIds = await db.Posts.Where(p => roles.Contains(p.Role) && (p.Until == null || p.Until >= today)).Select(p => p.PersonId).ToListAsync(ct);
        return (registered, postHolderIds.Except(registered).ToList());
    }

    private static async Task<TabbedQuery<Account>> QueryAccounts(ListQuery query, SignInDb db, RegistryDb registry, CancellationToken ct)
    {
        var (_, unregisteredIds) = await LoadOwnerIds(db, registry, ct);
        var tabs = new Tabs<Account>
        {
            ["all"] = a => true,
            ["unused"] = a => a.MustChange && !a.Disabled,
            ["loose"] = a => !a.Disabled && EF.Parameter(unregisteredIds).Contains(a.PersonId),
        };
        return new(QueryManageable(db).AsNoTracking().WhereContains(query, a => a.DisplayName, a => a.UserName), tabs);
    }

    private static async Task<List<AccountView>> Rows(
        IReadOnlyList<Account> accounts,
        SignInDb db,
        RegistryDb registry,
        CredentialChecker credentials,
        IOptions<IdentityServiceOptions> identityOptions,
        CancellationToken ct
    )
    {
        var (registered, unregisteredIds) = await LoadOwnerIds(db, registry, ct);
        var people = accounts.Select(a => a.PersonId).ToList();
        var posts = (await db.Posts.AsNoTracking().Where(p => people.Contains(p.PersonId)).ToListAsync(ct)).ToLookup(p => p.PersonId);
        var (ids, today) = (accounts.Select(a => a.Id).ToList(), db.Today);
        var leaverIds = await db.Tenures.Where(p => people.Contains(p.Id) && p.LeftOn < today).Select(p => p.Id).ToHashSetAsync(ct);
        var provider = identityOptions.Value.Service?.Key;
        var bindings = db.Bindings.AsNoTracking().Where(b => ids.Contains(b.UserId) && (provider == null || b.LoginProvider == provider));
        var subjects = (await bindings.ToListAsync(ct)).ToLookup(b => b.UserId, b => b.ProviderKey);
        var locked = await credentials.ListLocked([.. accounts.Select(a => Tallies.NormaliseName(a.UserName!))], ct);
        return
        [
            .. accounts.Select(a => new AccountView(
                a.Id,
                a.UserName!,
                a.DisplayName,
                a.Disabled,
                locked.Contains(Tallies.NormaliseName(a.UserName!)),
                [.. posts[a.PersonId].Select(View)]
            )
            {
                WeCom = a.WeCom,
                HasFactor = a.TwoFactorEnabled,
                Subject = subjects[a.Id].FirstOrDefault(),
                PersonId = registered.Contains(a.PersonId) ? a.PersonId : null,
                Loose = unregisteredIds.Contains(a.PersonId),
                Joined = a.FormerPersonId is not null,
                Unused = a.MustChange,
                Left = leaverIds.Contains(a.PersonId),
                Held = [.. posts[a.PersonId].Where(p => p.Until is null || p.Until >= db.Today).Select(View)],
            }),
        ];
    }

    private static async Task<Outcome<string>> Create(
        NewAccount request,
        SignInDb db,
        RegistryDb registry,
        Accounts accounts,
        Policies policies,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var person = request.PersonId ?? NewId.Make();
        if (!(await accounts.Create(request.UserName, request.Password, person, request.Name.Trim())).Try(out var account, out var why))
            return why;
        if (!(await accounts.GivePost(await BuildPost(request.Post, person, registry, clock, ct), ct)).Try(out var post, out why))
            return why;
        if (CheckThirdPartyChosen(post) is { } refusal)
            return refusal;
        if (!post.Division.StartsWith(db.ScopeOfCaller, StringComparison.Ordinal))
            return Refusal.NotFound;
        if (PasswordRules.CheckPassword(await policies.GetCurrent(ct), account, [post], request.Password) is { } passwordFault)
            return Vocabulary.Refusal.OfField("weak-password", "password", passwordFault);
        (account.MustChange, account.PasswordSince) = (true, clock.GetUtcNow());
        await db.Commit(
            new AuditRecord("account.create", "account", account.Id, $"新建账号 {account.UserName}（{account.DisplayName}），岗位：{post.DescribeForAudit()}"),
            ct
        );
        return account.Id;
    }

    private static async Task<Outcome<string>> GivePost(
        string id,
        NewPost request,
        SignInDb db,
        RegistryDb registry,
        Accounts accounts,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var account = await QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct);
        if (account is null || !request.Division.StartsWith(db.ScopeOfCaller, StringComparison.Ordinal))
            return Refusal.NotFound;
        if (!(await accounts.GivePost(await BuildPost(request, account.PersonId, registry, clock, ct), ct)).Try(out var post, out var why))
            return why;
        if (CheckThirdPartyChosen(post) is { } refusal)
            return refusal;
        await db.Commit(new AuditRecord("post.give", "account", account.Id, $"授予岗位 {post.DescribeForAudit()}"), ct);
        return post.Id;
    }

    private static async Task<Refusal?> EndPost(string id, string postId, SignInDb db, CancellationToken ct)
    {
        var account = await QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct);
        var post = account is null ? null : await db.Posts.FirstOrDefaultAsync(p => p.Id == postId && p.PersonId == account.PersonId, ct);
        if (post is null)
            return Refusal.NotFound;
        if (LastAdministrator.CheckMayEnd(await LastAdministrator.ListPermanentPosts(db, ct), each => each.Id == postId) is { } why)
            return why;
        await db.Commit(await EndPostAndSessions(post, id, db, ct), ct);
        return null;
    }

    /// <summary>Ends a post with its sessions and tokens; the caller commits.</summary>
    internal static async Task<AuditRecord> EndPostAndSessions(Post post, string accountId, SignInDb db, CancellationToken ct)
    {
        post.Until = db.Today.AddDays(-1);
        db.Sessions.RemoveRange(await db.Sessions.Where(s => s.PostId == post.Id).ToListAsync(ct));
        return new("post.end", "account", accountId, $"结束岗位 {post.Title}");
    }

    /// <summary>Disables an account and ends its sessions and tokens, or enables it; the caller commits.</summary>
    internal static async Task<AuditRecord> SetDisabled(Account account, bool disabled, SignInDb db, CancellationToken ct)
    {
        account.Disabled = disabled;
        if (disabled)
            db.Sessions.RemoveRange(await db.Sessions.Where(s => s.AccountId == account.Id).ToListAsync(ct));
        return new(disabled ? "account.disable" : "account.enable", "account", account.Id, disabled ? "停用账号" : "启用账号");
    }

    private static async Task<Refusal?> Disable(string id, [Validated] Disabling request, SignInDb db, CancellationToken ct)
    {
        if (await QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct) is not { } account)
            return Refusal.NotFound;
        if (db.Caller.Is(account.PersonId))
            return Vocabulary.Refusal.Of("own-account", "不能停用或启用自己的账号，请由另一位安全管理员办理。");
        await db.Commit(await SetDisabled(account, request.Disabled, db, ct) with { Reason = request.Reason }, ct);
        return null;
    }

    private static async Task<Refusal?> SetPassword(
        string id,
        NewPassword request,
        SignInDb db,
        UserManager<Account> users,
        Policies policies,
        CredentialChecker credentials,
        CancellationToken ct
    )
    {
        if (await QueryManageable(db).FirstOrDefaultAsync(a => a.Id == id, ct) is not { } account)
            return Refusal.NotFound;
        if (db.Caller.Is(account.PersonId))
            return Vocabulary.Refusal.Of("own-account", "自己的密码请在右上角菜单“修改密码”中修改。");
        var posts = await db.Posts.AsNoTracking().Where(p => p.PersonId == account.PersonId).ToListAsync(ct);
        if (PasswordRules.CheckPassword(await policies.GetCurrent(ct), account, posts, request.Password) is { } why)
            return Vocabulary.Refusal.OfField("weak-password", "password", why);
        ChangePassword.SetPassword(account, request.Password, mustChange: true, db, users);
        db.Sessions.RemoveRange(await db.Sessions.Where(s => s.AccountId == id).ToListAsync(ct));
        await db.Commit(new AuditRecord("account.password", "account", id, "重设密码"), ct);
        await credentials.Unlock(account);
        return null;
    }

    private static Vocabulary.Refusal? CheckThirdPartyChosen(Post post) =>
        post is { Role: Role.ThirdParty, OrganisationId: null }
            ? Vocabulary.Refusal.OfField("post-third-party", "organisation", "请选择已登记的第三方机构；如尚未登记，请先在“第三方机构”中登记。")
            : null;

    // Links the post to a registered organisation that the request gives only by name, because a post without one cannot act for its office.
    private static async Task<Post> BuildPost(NewPost request, string person, RegistryDb registry, TimeProvider clock, CancellationToken ct) =>
        new()
        {
            Id = NewId.Make(),
            PersonId = person,
            Title = request.Title.Trim(),
            Role = request.Role,
            OrganisationId =
                request.Role == Role.ThirdParty
                    ? await registry.ThirdParties.Where(body => body.Name == request.Organisation).Select(body => body.Id).FirstOrDefaultAsync(ct)
                    : request.OrganisationId
                        ?? await registry
                            .Organisations.Where(o => !o.Closed && (o.Name == request.Organisation || o.ShortName == request.Organisation))
                            .OrderBy(o => o.Id)
                            .Select(o => o.Id)
                            .FirstOrDefaultAsync(ct),
            OrganisationName = request.Organisation,
            Division = request.Division,
            DivisionName = request.DivisionName,
            EnterpriseId = request.EnterpriseId,
            Since = request.Since > Today(clock) ? request.Since.Value : Today(clock),
            Until = request.Until,
        };

    private static DateOnly Today(TimeProvider clock) => BeijingTime.DayOf(clock.GetUtcNow());

    private static PostView View(Post p) =>
        new(p.Id, p.Title, p.Role, p.OrganisationName, p.DivisionName, p.AskedFrom ?? p.Since, p.Until, p.Division) { Unapproved = p.AskedFrom is not null };
}
