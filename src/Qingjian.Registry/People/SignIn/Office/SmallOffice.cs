using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Guessing;

namespace Qingjian.Registry.People.SignIn.Office;

/// <summary>管理员兼任: the head records that the office is too small to keep its administrators apart, approves each additional post that they hold, reads their
/// audit records, and restores access for one who cannot sign in.</summary>
internal static class SmallOffice
{
    public const string Page = "/small-office";

    /// <param name="Small">Whether the office is recorded as small.</param>
    /// <param name="Administrators">Empty unless the office is recorded as small.</param>
    internal sealed record View(bool Small, IReadOnlyList<Waiting> Waiting, IReadOnlyList<Administrator> Administrators);

    /// <summary>A post that waits for the head.</summary>
    /// <param name="Why">Why it needs his approval, as a sentence.</param>
    internal sealed record Waiting(string Id, string Name, string UserName, Role Role, string Organisation, string DivisionName, DateOnly? Until, string Why);

    internal sealed record Administrator(string AccountId, string Name, string UserName, IReadOnlyList<string> Posts);

    internal sealed record Choice(bool Small);

    internal sealed record ActRow(string Id, DateTimeOffset At, string Person, string Post, string Title, bool Done, string? Reason);

    private static readonly ListDefinition<AuditRow, ActRow> ActsDefinition = new(
        "管理员的操作",
        Permission.DecideCases,
        ("audit.export", "list", "administrators"),
        QueryAdministratorActs
    )
    {
        ToRows = Rows,
        SearchTexts = [row => row.PersonName, row => row.Title],
        At = row => row.At,
        Sort = "-position",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["position"] = row => row.Position, ["at"] = row => row.At },
        ["title"] = new("事项", 50),
        ["at"] = new("时间"),
        ["person"] = new("人员", 12),
        ["post"] = new("岗位", 14),
        ["done"] = new("结果", row => row.Done ? "成功" : "未办成", 12),
        ["reason"] = new("理由", 30) { EmptyText = "无" },
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapPut("/opening/loggers", SayLoggers.Handle)
            .Requires(Permission.ManagePeople)
            .WithTags("开通向导")
            .WithSummary("登记本局是否接收自动监测数据");
        var office = app.MapGroup("/api/small-office").WithTags("accounts");
        office.MapGet("/", Show).Requires(Permission.DecideCases).WithSummary("管理员兼任的安排，以及等待批准的岗位");
        ActsDefinition.Map(office, "/acts").WithSummary("列出兼任的单位里管理员的操作");
        RequireConfirmedHead(office.MapPut("/", Record), "允许或不再允许管理员兼任");
        RequireConfirmedHead(office.MapPost("/posts/{id}/approve", Approve), "批准等待中的岗位");
        RequireConfirmedHead(office.MapPost("/posts/{id}/refuse", Refuse), "不批准等待中的岗位");
        RequireConfirmedHead(office.MapPost("/administrators/{id}/restore", RestoreAdministrator), "重设管理员的密码和动态码");

        static void RequireConfirmedHead(RouteHandlerBuilder route, string summary) =>
            route.Requires(Permission.DecideCases).WithMetadata(Reauthentication.ByPolicy).WithSummary(summary);
    }

    /// <summary>The posts that wait for the calling head: those in his area, and all of them where that is the whole installation.</summary>
    public static async Task<List<Post>> ListWaitingPosts(SignInDb db, IInstallationArea area, CancellationToken ct)
    {
        var today = db.Today;
        var all = await db.Posts.Where(post => post.AskedFrom != null && (post.Until == null || post.Until >= today)).OrderBy(post => post.Id).ToListAsync(ct);
        var coversInstallation = all.Count > 0 && await area.CheckCovered("", "", ct) is null;
        return all.FindAll(post =>
            !db.Caller.Is(post.PersonId) && (coversInstallation || post.Division.StartsWith(db.ScopeOfCaller, StringComparison.Ordinal))
        );
    }

    private static async Task<Ok<View>> Show(SignInDb db, IInstallationArea area, CancellationToken ct)
    {
        var (small, waiting) = (await db.IsSmallOffice(ct), await ListWaitingPosts(db, area, ct));
        var administratorPosts = await LoadAdministratorPosts(db, ct);
        List<string> people = [.. waiting.Select(post => post.PersonId), .. administratorPosts.Select(ofPerson => ofPerson.Key)];
        var accounts = (await db.Accounts.AsNoTracking().Where(each => people.Contains(each.PersonId)).ToListAsync(ct)).ToLookup(each => each.PersonId);
        var waitingRows =
            from post in waiting
            from account in accounts[post.PersonId].Take(1)
            let why = administratorPosts.Contains(post.PersonId)
                ? $"此人现任{string.Join('、', administratorPosts[post.PersonId].Select(each => each.Title))}。管理员能开设账号、重设密码，请确认可以兼任。"
                : "此人与办理授权的安全管理员同名，或另有管理员岗位。请当面核实；如为管理员本人另开的账号，请勿批准。"
            select new Waiting(post.Id, account.DisplayName, account.UserName!, post.Role, post.OrganisationName, post.DivisionName, post.Until, why);
        var administrators =
            from ofPerson in administratorPosts
            where small
            from account in accounts[ofPerson.Key].Where(each => !each.Disabled)
            select new Administrator(account.Id, account.DisplayName, account.UserName!, [.. ofPerson.Select(post => post.Title)]);
        return TypedResults.Ok(new View(small, [.. waitingRows], [.. administrators]));
    }

    private static async Task<ILookup<string, Post>> LoadAdministratorPosts(SignInDb db, CancellationToken ct)
    {
        var (serving, roles) = (db.QueryActivePosts(), Accounts.Administrators.ToList());
        var posts = await serving.Where(post => serving.Any(ofPerson => ofPerson.PersonId == post.PersonId && roles.Contains(ofPerson.Role))).ToListAsync(ct);
        return posts.OrderBy(post => post.Role).ToLookup(post => post.PersonId);
    }

    // Adds the account owner's name, because the audit title for a new password or post does not contain it.
    private static async Task<List<ActRow>> Rows(IReadOnlyList<AuditRow> records, SignInDb db, CancellationToken ct)
    {
        var ids = records.Select(row => row.ObjectId).ToList();
        var owners = await db.Accounts.Where(each => ids.Contains(each.Id)).ToDictionaryAsync(each => each.Id, each => each.DisplayName, ct);
        return
        [
            .. from row in records
            let title = StoredTextMasking.MaskForDisplay(row.ObjectType, row.Kind, row.Title)
            let owner = owners.GetValueOrDefault(row.ObjectId, "")
            select new ActRow(
                row.Position.ToString(CultureInfo.InvariantCulture),
                row.At,
                row.PersonName,
                row.Post,
                title.Contains(owner, StringComparison.Ordinal) ? title : $"{owner}的账号：{title}",
                row.Result == "done",
                StoredTextMasking.MaskForDisplay(row.ObjectType, row.Kind, row.Reason)
            ),
        ];
    }

    // Matches audit records by the title of the post, so ended posts count too, whatever id their holder had then.
    private static async Task<IQueryable<AuditRow>> QueryAdministratorActs(SignInDb db, CancellationToken ct)
    {
        var roles = await db.IsSmallOffice(ct) ? Accounts.Administrators.ToList() : [];
        var titles = await db.Posts.Where(post => roles.Contains(post.Role)).Select(post => post.Title).Distinct().ToListAsync(ct);
        return db.Set<AuditRow>().AsNoTracking().Where(row => titles.Contains(row.Post) && row.ObjectType != "file" && !row.Kind.StartsWith("session."));
    }

    [Signals("people")]
    private static async Task<Refusal?> Record(Choice request, SignInDb db, IInstallationArea area, CancellationToken ct)
    {
        if (await area.CheckCovered("管理员兼任", "局领导决定", ct) is { } refusal)
            return refusal;
        var today = db.Today;
        var posts = await db.Posts.AsNoTracking().Where(post => post.EnterpriseId == null && (post.Until == null || post.Until >= today)).ToListAsync(ct);
        if (!request.Small && posts.GroupBy(post => post.PersonId).Any(ofPerson => Accounts.MixesAdministratorRole(ofPerson.Select(post => post.Role))))
            return Refusal.Of("posts-joined", "还有管理员兼任或申请兼任其他岗位。请安全管理员先将这些岗位移交他人并结束，再办理。");
        (await db.LoadOrAddOffice(ct)).Small = request.Small;
        await db.Commit(
            new AuditRecord("office.small", "account", OfficeChoice.OnlyId, request.Small ? "允许管理员经批准兼任其他岗位" : "不再允许管理员兼任"),
            ct
        );
        return null;
    }

    private static Task<Refusal?> Approve(string id, SignInDb db, IInstallationArea area, LiveSignals live, CancellationToken ct) =>
        DecidePost(id, approved: true, db, area, live, ct);

    private static Task<Refusal?> Refuse(string id, SignInDb db, IInstallationArea area, LiveSignals live, CancellationToken ct) =>
        DecidePost(id, approved: false, db, area, live, ct);

    private static async Task<Refusal?> DecidePost(string id, bool approved, SignInDb db, IInstallationArea area, LiveSignals live, CancellationToken ct)
    {
        if ((await ListWaitingPosts(db, area, ct)).Find(post => post.Id == id) is not { AskedFrom: { } from } post)
            return Refusal.NotFound;
        var account = await db.Accounts.AsNoTracking().OrderBy(each => each.Disabled).FirstAsync(each => each.PersonId == post.PersonId, ct);
        if (approved)
            (post.Since, post.AskedFrom) = (from > db.Today ? from : db.Today, null);
        else
            post.Until = db.Today.AddDays(-1);
        var title = $"{(approved ? "批准" : "不批准")}{account.DisplayName}（{account.UserName}）担任 {post.Title}";
        await db.Commit(new AuditRecord(approved ? "post.approve" : "post.refuse", "account", account.Id, title), ct);
        live.Raise("people");
        live.Raise("inbox");
        return null;
    }

    // The head resets an administrator's password and second factor, because a small office has no second security administrator to do it.
    private static async Task<Outcome<PasswordSlip>> RestoreAdministrator(
        string id,
        RestoreAccess.Request request,
        SignInDb db,
        IInstallationArea area,
        SecondFactors factors,
        FirstPasswords passwords,
        CredentialChecker credentials,
        CancellationToken ct
    )
    {
        var (administratorPosts, account) = (
            await LoadAdministratorPosts(db, ct),
            await db.Accounts.FirstOrDefaultAsync(each => each.Id == id && !each.Disabled, ct)
        );
        if (account is null || !administratorPosts.Contains(account.PersonId) || !await db.IsSmallOffice(ct))
            return Refusal.NotFound;
        if ((await area.CheckCovered("管理员的账号", "局领导办理", ct) ?? FormFields.Validate(request)) is { } why)
            return why;
        await RestoreAccess.RemoveFactor(account, db, factors, ct);
        var slip = await passwords.IssuePassword(account, [.. administratorPosts[account.PersonId]], ct);
        await db.Commit(new AuditRecord("factor.reset", "account", id, $"重设管理员的密码和动态码 {account.UserName}") { Reason = request.Reason }, ct);
        await credentials.Unlock(account);
        return slip;
    }
}
