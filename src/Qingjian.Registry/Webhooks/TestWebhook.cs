namespace Qingjian.Registry.Webhooks;

/// <summary>发送测试: an event about nothing, which takes the way of all others, goes before them and is tried once.</summary>
internal sealed class TestWebhook(RegistryDb db, QueueEvents queue) : ActOn<Webhook, Plain>
{
    public override async Task<Refusal?> Not(Webhook thing, Work work) =>
        !await db.KeysInForce().IgnoreQueryFilters().AnyAsync(key => key.Id == thing.KeyId, work.Cancellation) ? Subscribers.KeyEnded
        : await db.TestsFor(thing.Id).AnyAsync(work.Cancellation) ? Refusal.Of("webhook-testing", "上一条测试正在发送，请稍候，结果会出现在推送记录中。")
        : null;

    public override Task<Refusal?> Do(Webhook thing, Plain ask, Work work)
    {
        db.Add(queue.For(thing, new(NewId.Make(), WebhookDelivery.Test, "test", thing.Id, thing.Division, work.Now, $"/webhooks/{thing.Id}")));
        return Task.FromResult<Refusal?>(null);
    }
}
