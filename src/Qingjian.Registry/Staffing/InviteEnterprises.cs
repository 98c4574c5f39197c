using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Staffing;

/// <summary>The state of an enterprise's account.</summary>
internal enum EnterpriseAccountState
{
    [Label("没有账号", Tone.Near)]
    None,

    [Label("尚未登录", Tone.Blue)]
    Invited,

    [Label("已在使用", Tone.Good)]
    InUse,
}

/// <summary>邀请企业. The security administrator may not read sources: of an enterprise he gets its name and county, and whether it has an account.</summary>
internal static class InviteEnterprises
{
    /// <param name="AccountId">The account of the person who signs for the enterprise.</param>
    internal sealed record Row(string Id, string Name, string Division, string DivisionName, EnterpriseAccountState State, string? AccountId, string? UserName);

    internal sealed record Request(IReadOnlyList<string> EnterpriseIds);

    private sealed record Signer(string EnterpriseId, string AccountId, string UserName, bool MustChange);

    private static readonly ListDefinition<Enterprise, Row> Definition = new(
        "企业账号",
        Permission.ManagePeople,
        ("account.export", "list", "enterprise-accounts"),
        QueryEnterprises
    )
    {
        SearchTexts = [e => e.Name],
        DivisionOf = e => e.Division,
        ToRows = BuildRows,
        Sort = "name",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["name"] = e => e.Name, ["divisionName"] = e => e.Division },
        IsSelectable = true,
        ["name"] = new("企业", 43),
        ["divisionName"] = new("区划", 23),
        ["state"] = new("账号"),
        ["userName"] = new("登录名", 29),
    };

    public static void Map(RouteGroupBuilder enterprises) => Definition.Map(enterprises).WithSummary("列出企业及其有没有账号");

    public static async Task<Outcome<List<PasswordSlip>>> Handle(
        Request request,
        RegistryDb db,
        SignInDb signIn,
        Accounts accounts,
        FirstPasswords passwords,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        var ids = request.EnterpriseIds.Distinct().ToList();
        if (ids.Count is 0 or > FirstPasswords.MaxPerCall)
            return Refusal.OfField("slips-count", "enterpriseIds", $"请选择1至{FirstPasswords.MaxPerCall}家企业。");
        var firms = await QueryInvitable(db).Where(e => ids.Contains(e.Id)).OrderBy(e => e.Division).ThenBy(e => e.Name).ToListAsync(ct);
        if (firms.Count < ids.Count)
            return Refusal.NotFound;
        foreach (var firm in firms)
            await signIn.ClaimUnique(["signer", firm.Id], ct);
        var signers = await LoadSigners(signIn, ct);
        if (firms.Find(firm => signers.ContainsKey(firm.Id)) is { } alreadyInvited)
            return Refusal.Of("enterprise-invited", $"{alreadyInvited.Name}已经有账号。请刷新后重新选择；如密码条丢失，请用“重发密码条”。");
        using var turn = await HashingLine.Enter(ct);
        if (turn is null)
            return Refusal.TooMany;
        var (names, slips) = (await UserNames.Read(signIn, ct), new List<PasswordSlip>());
        foreach (var firm in firms)
        {
            var post = new Post
            {
                Id = NewId.Make(),
                PersonId = NewId.Make(),
                Title = "企业用户",
                Role = Role.Enterprise,
                OrganisationName = firm.Name,
                Division = firm.Division,
                DivisionName = divisions.NameOf(firm.Division),
                EnterpriseId = firm.Id,
                Since = db.Today,
            };
            var created = await accounts.Create(names.ForEnterprise(firm.Name, firm.CreditCode), password: null, post.PersonId, firm.Name);
            if (!created.Try(out var account, out var why) || !(await accounts.GivePost(post, ct)).Try(out _, out why))
                return why;
            slips.Add(await passwords.IssuePassword(account, [post], ct));
        }
        await signIn.CommitAll(
            [.. slips.Select(slip => new AuditRecord("account.create", "account", slip.AccountId, $"为{slip.Name}开通企业账号 {slip.UserName}"))],
            ct
        );
        return slips;
    }

    // The tabs depend on the accounts, which are stored in another context.
    private static async Task<TabbedQuery<Enterprise>> QueryEnterprises(RegistryDb db, SignInDb signIn, CancellationToken ct)
    {
        var signers = await LoadSigners(signIn, ct);
        List<string> invited = [.. signers.Values.Where(each => each.MustChange).Select(each => each.EnterpriseId)],
            inUse = [.. signers.Keys.Except(invited)];
        var tabs = new Tabs<Enterprise>
        {
            ["none"] = e => !EF.Parameter(invited).Contains(e.Id) && !EF.Parameter(inUse).Contains(e.Id),
            ["invited"] = e => EF.Parameter(invited).Contains(e.Id),
            ["inUse"] = e => EF.Parameter(inUse).Contains(e.Id),
        };
        return new(QueryInvitable(db), tabs);
    }

    private static async Task<List<Row>> BuildRows(List<Enterprise> firms, SignInDb signIn, IDivisions divisions, CancellationToken ct)
    {
        var signers = await LoadSigners(signIn, ct);
        return firms.ConvertAll(firm =>
        {
            var signer = signers.GetValueOrDefault(firm.Id);
            var state =
                signer is null ? EnterpriseAccountState.None
                : signer.MustChange ? EnterpriseAccountState.Invited
                : EnterpriseAccountState.InUse;
            return new Row(firm.Id, firm.Name, firm.Division, divisions.NameOf(firm.Division), state, signer?.AccountId, signer?.UserName);
        });
    }

    // An outfall or a heap that nobody runs has nobody to invite.
    private static IQueryable<Enterprise> QueryInvitable(RegistryDb db) =>
        db
            .Enterprises.AsNoTracking()
            .Where(e => e.MergedInto == null && e.State != EnterpriseState.Closed && (e.Kind == Enterprise.OrdinaryKind || e.CreditCode != null));

    // The signing account of each enterprise. Of several, one whose owner has chosen a password is preferred.
    private static async Task<Dictionary<string, Signer>> LoadSigners(SignInDb db, CancellationToken ct)
    {
        var found =
            from post in db.PostsHeldOn(db.Today)
            join account in db.Accounts on post.PersonId equals account.PersonId
            where post.Role == Role.Enterprise && post.EnterpriseId != null && !account.Disabled
            orderby account.MustChange, account.Id
            select new Signer(post.EnterpriseId!, account.Id, account.UserName!, account.MustChange);
        return (await found.ToListAsync(ct)).DistinctBy(signer => signer.EnterpriseId).ToDictionary(signer => signer.EnterpriseId);
    }
}
