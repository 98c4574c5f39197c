namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>The administrators' endpoints for API keys.</summary>
internal static class ApiKeyEndpoints
{
    private const int DaysShown = 30;

    /// <param name="FormerUntil">When the secret before the last rotation ends.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string Name,
        string Contact,
        IReadOnlyList<Permission> Duties,
        string Networks,
        int PerMinute,
        int PerDay,
        string Ending,
        DateTimeOffset? FormerUntil,
        DateTimeOffset IssuedAt,
        DateOnly LastDay,
        ApiKeyState State
    )
    {
        public bool ReadOnly => !Duties.Any(KeyRights.IsWriteRight);
    }

    internal sealed record Right(Permission Duty, string Words, bool Writes);

    /// <param name="Days">The last thirty days, ending with today.</param>
    /// <param name="LastAt">Null for a key that was never used.</param>
    internal sealed record Use(IReadOnlyList<UseOfDay> Days, DateTimeOffset? LastAt);

    internal sealed record UseOfDay(DateOnly Day, int Served, int Refused);

    private static readonly ListDefinition<ApiKey, Row> Definition = new("接口密钥", Permission.ReadApiKeys, k => k.IssuedAt)
    {
        ["name"] = new("对方系统", 26),
        ["state"] = new("状态"),
        ["ending"] = new("尾号", row => row.Ending.Length > 0 ? row.Ending : "未领取"),
        ["duties"] = new("权限", row => string.Join('；', row.Duties.Select(KeyRights.DescribeRight))),
        ["division"] = new("数据范围"),
        ["networks"] = new("来源地址", row => row.Networks.Length > 0 ? row.Networks : "不限", 21),
        ["perMinute"] = new("每分钟限额") { Hidden = true },
        ["perDay"] = new("每天限额"),
        ["lastDay"] = new("有效期至"),
        ["contact"] = new("联系人", 21),
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var keys = app.MapGroup("/api/api-keys").WithTags("accounts").WithMetadata(Reauthentication.ByPolicy);
        keys.MapPost("/", IssueApiKey.Handle).Requires(Permission.ManagePeople).WithSummary("签发接口密钥，密钥由系统管理员另行领取");
        keys.MapGet("/rights", ListRights).Requires(Permission.ReadApiKeys).WithSummary("可以授给接口密钥的权限");
        keys.MapGet("/{id}/use", ShowUse).Requires(Permission.ReadApiKeys).WithSummary("接口密钥近期的调用次数");
        keys.MapWorkflow(ApiKeyStateMachine.Table, Definition);
    }

    private static Ok<List<Right>> ListRights() =>
        TypedResults.Ok(KeyRights.Offered.Select(duty => new Right(duty, KeyRights.DescribeRight(duty), KeyRights.IsWriteRight(duty))).ToList());

    private static async Task<Outcome<Use>> ShowUse(string id, RegistryDb registry, SignInDb db, KeyUse keyUse, CancellationToken ct)
    {
        if (!await registry.ApiKeys.AnyAsync(key => key.Id == id, ct))
            return Refusal.NotFound;
        await keyUse.Flush();
        var storedDays = await db.KeyDays.AsNoTracking().Where(day => day.KeyId == id).OrderByDescending(day => day.Day).Take(DaysShown).ToListAsync(ct);
        var days =
            from ago in Enumerable.Range(0, DaysShown).Reverse()
            let day = db.Today.AddDays(-ago)
            let calls = storedDays.Find(each => each.Day == day)
            select new UseOfDay(day, calls?.Served ?? 0, calls?.Refused ?? 0);
        return new Use([.. days], storedDays.FirstOrDefault()?.LastAt);
    }
}
