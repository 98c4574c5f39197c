namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>调整限额: how often and from where a key may call.</summary>
internal sealed class LimitApiKey : EntityAction<ApiKey, LimitApiKey.Request>
{
    private const int MaxPerMinute = 60_000,
        MaxPerDay = 50_000_000;

    internal sealed record Request(
        long Version,
        [FormField("每分钟最多调用")] int PerMinute,
        [FormField("每天最多调用")] int PerDay,
        [FormField(
            "允许的来源地址",
            Optional = true,
            MaxLength = 2000,
            Hint = "地址或网段，用逗号分开；留空则不限",
            Example = "例如：10.20.0.15, 10.30.0.0/24"
        )]
            string? Networks
    ) : IRequest;

    public override Task<Refusal?> Execute(ApiKey entity, Request request, UnitOfWork work)
    {
        var why = SetLimits(entity, request.Networks, request.PerMinute, request.PerDay);
        work.AddHistory($"限额调整为每分钟{request.PerMinute}次、每天{request.PerDay}次")
            .WithReason($"来源地址：{(entity.Networks.Length > 0 ? entity.Networks : "不限")}");
        return Task.FromResult(why);
    }

    internal static Refusal? SetLimits(ApiKey key, string? networks, int perMinute, int perDay)
    {
        if (perMinute is < 1 or > MaxPerMinute)
            return Refusal.OfField("key-quota", "perMinute", $"每分钟的次数应在1到{MaxPerMinute}之间，请改正。");
        if (perDay is < 1 or > MaxPerDay)
            return Refusal.OfField("key-quota", "perDay", $"每天的次数应在1到{MaxPerDay}之间，请改正。");
        if (!NetworkList.Read(networks, "networks").Try(out var allowed, out var why))
            return why;
        (key.Networks, key.PerMinute, key.PerDay) = (allowed, perMinute, perDay);
        return null;
    }
}
