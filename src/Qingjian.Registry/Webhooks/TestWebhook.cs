namespace Qingjian.Registry.Webhooks;

/// <summary>发送测试: queues a test event, which is sent like any other, goes ahead of them and is tried once.</summary>
internal sealed class TestWebhook(RegistryDb db, QueueEvents queue) : EntityAction<Webhook, EmptyRequest>
{
    public override async Task<Refusal?> Guard(Webhook entity, UnitOfWork work) =>
        !await db.KeysInForce().IgnoreQueryFilters().AnyAsync(key => key.Id == entity.KeyId, work.Cancellation) ? Subscribers.KeyEnded
        : await db.PendingTests(entity.Id).AnyAsync(work.Cancellation) ? Refusal.Of("webhook-testing", "上一条测试正在发送，请稍候，结果会出现在推送记录中。")
        : null;

    public override Task<Refusal?> Execute(Webhook entity, EmptyRequest request, UnitOfWork work)
    {
        db.Add(
            queue.CreateDelivery(entity, new(NewId.Make(), WebhookDelivery.TestKind, "test", entity.Id, entity.Division, work.Now, $"/webhooks/{entity.Id}"))
        );
        return Task.FromResult<Refusal?>(null);
    }
}
