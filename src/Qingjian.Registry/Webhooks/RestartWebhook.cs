namespace Qingjian.Registry.Webhooks;

/// <summary>重新启用: resumes a subscription with the delivery that failed, or after it if the receiver will never accept that one.</summary>
internal sealed class RestartWebhook(RegistryDb db) : EntityAction<Webhook, RestartWebhook.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("跳过无法送达的一条", Optional = true, Hint = "仅在对方只拒收该条时跳过；其余积压的均按次序补发")] bool Skip = false
    ) : IRequest;

    public override async Task<Refusal?> Execute(Webhook entity, Request request, UnitOfWork work)
    {
        var failed = db.Deliveries.Where(d => d.WebhookId == entity.Id && d.State == WebhookDeliveryState.Failed && d.Kind != WebhookDelivery.TestKind);
        if (request.Skip)
            work.AddHistory("重新启用，跳过送不到的一条");
        else
            (await failed.OrderByDescending(d => d.TriedAt).ThenByDescending(d => d.Position).FirstOrDefaultAsync(work.Cancellation))?.Requeue();
        return null;
    }
}
