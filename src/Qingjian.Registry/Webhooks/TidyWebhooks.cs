using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.Webhooks;

/// <summary>Ends subscriptions whose key has ended or that have stood still for a month, and deletes old deliveries. Pending deliveries of an active
/// subscription are kept.</summary>
[Job("清理事件推送")]
[StoredName("TidyWebhooks", Title = "终止已吊销密钥的事件推送")]
internal sealed class TidyWebhooks(RegistryDb db, Workflow<Webhook> workflow) : IRecurringJob, IHandle<ApiKeyRevoked>
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Retention = TimeSpan.FromDays(30);

    public Task HandleEvent(ApiKeyRevoked message, CancellationToken ct) => Run(ct);

    public async Task Run(CancellationToken ct)
    {
        var activeIds = db.ActiveSubscriptions().Select(hook => hook.Id);
        var keyEndedIds = await db
            .Webhooks.Where(hook => hook.State != WebhookState.Ended && !activeIds.Contains(hook.Id))
            .Select(hook => hook.Id)
            .ToListAsync(ct);
        await workflow.RunOnEach<StateChange<Webhook, WebhookStateMachine.KeyEnded>, WebhookStateMachine.KeyEnded>(
            keyEndedIds,
            _ => new("接口密钥已经到期或吊销"),
            ct
        );
        var cutoff = db.Now - Retention;
        var withOldPending = db.Deliveries.Where(d => d.State == WebhookDeliveryState.Waiting && d.MadeAt < cutoff).Select(d => d.WebhookId);
        var abandonedIds = await db
            .Webhooks.Where(hook =>
                (hook.State == WebhookState.Off && hook.OffAt < cutoff) || (hook.State == WebhookState.Paused && withOldPending.Contains(hook.Id))
            )
            .Select(hook => hook.Id)
            .ToListAsync(ct);
        await workflow.RunOnEach<StateChange<Webhook, WebhookStateMachine.Forsaken>, WebhookStateMachine.Forsaken>(
            abandonedIds,
            _ => new($"停止推送已超过{Retention.Days}天"),
            ct
        );
        await db
            .Deliveries.Where(d => d.MadeAt < cutoff && (!activeIds.Contains(d.WebhookId) || (d.State != WebhookDeliveryState.Waiting && d.TriedAt < cutoff)))
            .ExecuteDeleteAsync(ct);
    }
}
