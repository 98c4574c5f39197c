namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>轮换: a new secret may be drawn. The old one works on for some hours, so that the other system changes over without a gap.</summary>
internal sealed class RotateApiKey : EntityAction<ApiKey, RotateApiKey.Request>
{
    private const int MaxHours = 168;

    internal sealed record Request(
        long Version,
        [FormField("旧密钥保留时间（小时）", Hint = "自当前时间起算，供系统管理员领取和对方更换，最多168；如已经泄露，请填0")] int Hours
    ) : IRequest;

    public override Task<Refusal?> Execute(ApiKey entity, Request request, UnitOfWork work)
    {
        if (request.Hours is < 0 or > MaxHours)
            return Task.FromResult<Refusal?>(Refusal.OfField("key-hours", "hours", $"小时数应在0到{MaxHours}之间，请改正。"));
        // While the new secret has not been drawn, rotating again only changes when the old secret ends; an old secret that has ended stays invalid.
        if (entity.AwaitsDrawing && !(entity.FormerUntil > work.Now))
            return Task.FromResult<Refusal?>(Refusal.Of("key-undrawn", "现在没有在用的密钥可以轮换，请系统管理员先领取。"));
        (entity.FormerHash, entity.FormerUntil) = (entity.AwaitsDrawing ? entity.FormerHash : entity.Hash, work.Now.AddHours(request.Hours));
        entity.AwaitDrawing();
        work.AddHistory($"轮换，新密钥待系统管理员领取，旧密钥{(request.Hours == 0 ? "立即" : $"{request.Hours}小时后")}失效");
        return Task.FromResult<Refusal?>(null);
    }
}
