using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.Webhooks;

/// <summary>Ends subscriptions whose key has ended or that have stood still for a month, and deletes old deliveries. Pending deliveries of an active
/// subscription are kept.</summary>
[Job("清理事件推送")]
[StoredName("TidyWebhooks", Title = "终止已吊销密钥的事件推送")]
internal sealed class TidyWebhooks(RegistryDb db, Workflow<Webhook> workflow) : IRecurringJob, IHandle<ApiKeyRevoked>
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    public Task HandleEvent(ApiKeyRevoked message, CancellationToken ct) => Run(ct);

    public async Task Run(CancellationToken ct)
    {
        var living = db.Subscribed().Select(hook => hook.Id);
        var lapsed = await db.Webhooks.Where(hook => hook.State != WebhookState.Ended && !living.Contains(hook.Id)).Select(hook => hook.Id).ToListAsync(ct);
        await workflow.RunOnEach<StateChange<Webhook, WebhookStateMachine.KeyEnded>, WebhookStateMachine.KeyEnded>(lapsed, _ => new("接口密钥已经到期或吊销"), ct);
        var before = db.Now - Kept;
        var owed = db.Deliveries.Where(d => d.State == WebhookDeliveryState.Waiting && d.MadeAt < before).Select(d => d.WebhookId);
        var forsaken = await db
            .Webhooks.Where(hook => (hook.State == WebhookState.Off && hook.OffAt < before) || (hook.State == WebhookState.Paused && owed.Contains(hook.Id)))
            .Select(hook => hook.Id)
            .ToListAsync(ct);
        await workflow.RunOnEach<StateChange<Webhook, WebhookStateMachine.Forsaken>, WebhookStateMachine.Forsaken>(forsaken, _ => new($"停止推送已超过{Kept.Days}天"), ct);
        await db
            .Deliveries.Where(d => d.MadeAt < before && (!living.Contains(d.WebhookId) || (d.State != WebhookDeliveryState.Waiting && d.TriedAt < before)))
            .ExecuteDeleteAsync(ct);
    }
}
