using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.Webhooks;

/// <summary>Who is told, and what waits for him.</summary>
internal static class Subscribers
{
    public static readonly Refusal KeyEnded = Refusal.Of("webhook-key-ended", "它的接口密钥已经到期或吊销。请另行签发密钥，再新建推送。");

    public static IQueryable<ApiKey> KeysInForce(this RegistryDb db)
    {
        var today = db.Today;
        return db.ApiKeys.Where(key => key.State == ApiKeyState.InUse && key.LastDay >= today);
    }

    /// <summary>Subscriptions that have not ended. The end of a key counts from its moment, whenever the subscription comes to say so.</summary>
    public static IQueryable<Webhook> Subscribed(this RegistryDb db)
    {
        var keys = db.KeysInForce().Select(key => key.Id);
        return db.Webhooks.Where(hook => hook.State != WebhookState.Ended && keys.Contains(hook.KeyId));
    }

    /// <summary>Its events, in the order in which they leave.</summary>
    public static IQueryable<WebhookDelivery> WaitingFor(this RegistryDb db, string hook) =>
        db.Deliveries.Where(d => d.WebhookId == hook && d.State == WebhookDeliveryState.Waiting && d.Kind != WebhookDelivery.Test).OrderBy(d => d.Position);

    public static IQueryable<WebhookDelivery> TestsFor(this RegistryDb db, string hook) =>
        db.Deliveries.Where(d => d.WebhookId == hook && d.State == WebhookDeliveryState.Waiting && d.Kind == WebhookDelivery.Test).OrderBy(d => d.Position);
}
