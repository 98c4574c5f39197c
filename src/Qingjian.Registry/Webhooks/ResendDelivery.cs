namespace Qingjian.Registry.Webhooks;

/// <summary>重发: sends a delivery again under the same id, with its attempts reset. A delivery that is waiting for its next attempt is sent at once.</summary>
internal static class ResendDelivery
{
    public static async Task<Refusal?> Handle(string id, string delivery, RegistryDb db, LiveSignals live, CancellationToken ct)
    {
        if (
            await db.Webhooks.AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } hook
            || await db.Deliveries.FirstOrDefaultAsync(each => each.Id == delivery && each.WebhookId == id, ct) is not { } row
        )
            return Refusal.NotFound;
        if (hook.State != WebhookState.Active)
            return Refusal.Of("webhook-resting", $"该项推送现在是“{hook.State.InChinese()}”，推送中的才能重发。");
        row.Requeue();
        await db.Commit(new AuditRecord("webhook.resend", "webhook", id, $"向“{hook.Name}”重发一条事件") { Reason = row.Id }, ct);
        live.Raise(WebhookStateMachine.Table.Topic);
        return null;
    }
}
