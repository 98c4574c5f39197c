using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.Webhooks;

/// <summary>轮换密钥: a new secret. For some hours both sign, so that the other system changes over without a gap.</summary>
internal sealed class RotateWebhook(SecretBox box) : EntityAction<Webhook, RotateWebhook.Request>
{
    private const int MaxHours = 168;

    internal sealed record Request(long Version, [FormField("旧密钥保留时间（小时）", Hint = "留给对方更换的时间，最多168；如已经泄露，请填0")] int Hours)
        : IRequest;

    public override Task<Refusal?> Execute(Webhook entity, Request request, UnitOfWork work)
    {
        if (request.Hours is < 0 or > MaxHours)
            return Task.FromResult<Refusal?>(Refusal.OfField("webhook-hours", "hours", $"小时数应在0到{MaxHours}之间，请改正。"));
        (entity.SealedFormerSecret, entity.FormerUntil) = (request.Hours == 0 ? null : entity.SealedSecret, work.Now.AddHours(request.Hours));
        entity.MakeSecret(box);
        work.AddHistory($"轮换签名密钥，旧密钥{(request.Hours == 0 ? "立即" : $"{request.Hours}小时后")}停用");
        return Task.FromResult<Refusal?>(null);
    }
}
