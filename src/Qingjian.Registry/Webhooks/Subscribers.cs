using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.Webhooks;

/// <summary>Queries for subscriptions and their pending deliveries.</summary>
internal static class Subscribers
{
    public static readonly Refusal KeyEnded = Refusal.Of("webhook-key-ended", "该接口密钥已经到期或吊销。请另行签发密钥，再新建推送。");

    public static IQueryable<ApiKey> KeysInForce(this RegistryDb db)
    {
        var today = db.Today;
        return db.ApiKeys.Where(key => key.State == ApiKeyState.InUse && key.LastDay >= today);
    }

    /// <summary>Subscriptions that have not ended. A key's end takes effect at once, even before the subscription's state is updated.</summary>
    public static IQueryable<Webhook> ActiveSubscriptions(this RegistryDb db)
    {
        var keys = db.KeysInForce().Select(key => key.Id);
        return db.Webhooks.Where(hook => hook.State != WebhookState.Ended && keys.Contains(hook.KeyId));
    }

    /// <summary>The pending events of a subscription, in the order in which they are sent.</summary>
    public static IQueryable<WebhookDelivery> PendingDeliveries(this RegistryDb db, string hook) =>
        db.Deliveries.Where(d => d.WebhookId == hook && d.State == WebhookDeliveryState.Waiting && d.Kind != WebhookDelivery.TestKind).OrderBy(d => d.Position);

    public static IQueryable<WebhookDelivery> PendingTests(this RegistryDb db, string hook) =>
        db.Deliveries.Where(d => d.WebhookId == hook && d.State == WebhookDeliveryState.Waiting && d.Kind == WebhookDelivery.TestKind).OrderBy(d => d.Position);
}
