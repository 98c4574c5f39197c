using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn.Keys;

namespace Qingjian.Registry.Webhooks;

/// <summary>修改: changes the address and the kinds of event of a subscription. Pending deliveries go to the new address at once; the secret is never sent, so it
/// stays the same.</summary>
internal sealed class ChangeWebhook(RegistryDb db, WebhookSender sender, IEnumerable<WebhookKind> knownKinds) : EntityAction<Webhook, ChangeWebhook.Request>
{
    public const int MaxUrlLength = 500;
    public const string ExampleUrl = "例如：https://data.example.gov.cn/qingjian/events",
        UrlHint = "须是加密的公网地址；内网的地址请运维人员先列入允许推送的网段。",
        KindsHint = "只列出接口密钥有权查看的。推送只含编号、类别、状态、地区、时间和链接，不含名称和内容。";

    internal sealed record Request(
        long Version,
        [FormField("接收地址", MaxLength = MaxUrlLength, Hint = UrlHint, Example = ExampleUrl)] string Url,
        [FormField("事件", Hint = KindsHint)] IReadOnlyList<string> Kinds
    ) : IRequest;

    public override async Task<Refusal?> Execute(Webhook entity, Request request, UnitOfWork work)
    {
        if (await db.KeysInForce().IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(each => each.Id == entity.KeyId, work.Cancellation) is not { } key)
            return Subscribers.KeyEnded;
        var oldUrl = entity.Url;
        if (SetUrlAndKinds(entity, key, request.Url, request.Kinds) is { } why)
            return why;
        if (entity.Url != oldUrl)
            (await db.PendingDeliveries(entity.Id).FirstOrDefaultAsync(work.Cancellation))?.Requeue();
        work.WithReason(DescribeHook(entity));
        return null;
    }

    public Refusal? SetUrlAndKinds(Webhook hook, ApiKey key, string url, IReadOnlyList<string> kinds)
    {
        var allowedKinds = knownKinds.Where(kind => key.Duties.Contains(kind.Reads)).Select(kind => kind.Code).ToList();
        if (!kinds.All(allowedKinds.Contains))
            return Refusal.OfField("webhook-kind", "kinds", "只能推送该接口密钥有权查看的事件。请只选列出的事件，或另行签发密钥。");
        if (sender.CheckUrl(url.Trim()) is { } why)
            return why;
        (hook.Url, hook.Kinds) = (new Uri(url.Trim()).AbsoluteUri, [.. allowedKinds.Intersect(kinds)]);
        return null;
    }

    // The description gives only the host, because receivers put keys of their own into the path and query.
    public string DescribeHook(Webhook hook) =>
        $"发往 {new Uri(hook.Url).Authority}：{string.Join('、', knownKinds.Where(kind => hook.Kinds.Contains(kind.Code)).Select(kind => kind.Word))}";
}
