using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.People.SignIn.Review;

/// <summary>权限清理: who should no longer have access, and taking it away from many at once.</summary>
internal static class AccessReview
{
    private const int MaxAtOnce = 200;

    /// <param name="Ids">Rows of the list.</param>
    internal sealed record Request(IReadOnlyList<string> Ids, [FormField("理由", Example = "例如：季度账号清理，已向各单位核实")] string Reason);

    /// <param name="Done">How many rows were withdrawn.</param>
    /// <param name="Kept">Each row that was not withdrawn, with the reason.</param>
    internal sealed record Withdrawn(int Done, IReadOnlyList<string> Kept);

    private static readonly ListDefinition<AccessFinding, AccessFinding> Definition = new(
        "权限清理",
        Permission.ManagePeople,
        ("account.export", "list", "access-review"),
        (FindDoubtfulAccess find, CancellationToken ct) => find.ListFindings(ct)
    )
    {
        Topic = "people",
        IsSelectable = true,
        Tabs = new Tabs<AccessFinding, AccessDoubt>(each => each.Doubt),
        ["name"] = new("人员或系统", 24),
        ["doubt"] = new("情况", 17),
        ["why"] = new("说明", 46),
        ["what"] = new("岗位或凭据", 34),
        ["lastUsed"] = new("最近使用") { EmptyText = "从未使用" },
        ["remedy"] = new("办法", each => each.Remedy.InChinese(), 12) { Hidden = true },
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var review = app.MapGroup("/api/access-review").WithTags("accounts");
        Definition.Map(review).WithSummary("列出应当清理的账号、岗位、令牌和密钥");
        review
            .MapPost("/withdraw", Withdraw)
            .Requires(Permission.ManagePeople)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("收回所选的账号、岗位、令牌和密钥");
    }

    private static async Task<Outcome<Withdrawn>> Withdraw(
        [Validated] Request request,
        FindDoubtfulAccess find,
        SignInDb db,
        Workflow<ApiKey> keys,
        LiveSignals live,
        CancellationToken ct
    )
    {
        var ids = request.Ids.ToHashSet();
        if (ids.Count is 0 or > MaxAtOnce)
            return Refusal.OfField("review-rows", "ids", $"一次请勾选1到{MaxAtOnce}行。");
        var rows = (await find.ListFindings(ct)).FindAll(each => ids.Contains(each.Id));
        var (permanentPosts, reason, done) = (await LastAdministrator.ListPermanentPosts(db, ct), request.Reason.Trim(), 0);
        List<string> failures = rows.Count == ids.Count ? [] : [$"有{ids.Count - rows.Count}行已经不在清单中，未处理。"];
        foreach (var row in rows)
            if (await ApplyRemedy(row) is { } why)
                failures.Add($"{row.Name}：{why.Message}");
            else
                done++;
        live.Raise("people");
        live.Raise("inbox");
        return new Withdrawn(done, failures);

        async Task<Refusal?> ApplyRemedy(AccessFinding row)
        {
            if (row.Remedy == AccessRemedy.RevokeKey)
                return await keys.RunOnEach<RevokeApiKey, ReasonRequest>([row.Id], key => new(key.Version, reason), ct) == 1
                    ? null
                    : Refusal.Of("changed-by-other", "密钥刚被他人改动，请刷新后核对。");
            var account = await db.Accounts.SingleAsync(each => each.Id == row.AccountId, ct);
            if (db.Caller.Is(account.PersonId) && row.Remedy != AccessRemedy.EndToken)
                return Refusal.Of("own-account", "自己的账号和岗位请由另一位安全管理员办理。");
            bool IsEnding(Post post) => row.Remedy == AccessRemedy.Disable ? post.PersonId == account.PersonId : post.Id == row.Id;
            if (LastAdministrator.CheckMayEnd(permanentPosts, IsEnding) is { } refusal)
                return refusal;
            permanentPosts.RemoveAll(IsEnding);
            var audit = row.Remedy switch
            {
                AccessRemedy.Disable => await AccountEndpoints.SetDisabled(account, disabled: true, db, ct),
                AccessRemedy.EndPost => await AccountEndpoints.EndPostAndSessions(
                    await db.Posts.SingleAsync(post => post.Id == row.Id, ct),
                    account.Id,
                    db,
                    ct
                ),
                _ => await EndToken(row, db, ct),
            };
            await db.Commit(audit with { Reason = $"{row.Doubt.InChinese()}：{reason}" }, ct);
            db.ChangeTracker.Clear();
            return null;
        }
    }

    private static async Task<AuditRecord> EndToken(AccessFinding row, SignInDb db, CancellationToken ct)
    {
        db.Sessions.RemoveRange(await db.Sessions.Where(session => session.Hash == row.Id).ToListAsync(ct));
        return new("session.end", "account", row.AccountId!, $"收回{row.What}");
    }
}
