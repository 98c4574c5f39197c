using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Webhooks;

/// <summary>新建推送. A subscription's key and area never change. It receives the events that happen from now on.</summary>
internal static class AddWebhook
{
    /// <param name="Division">Code of the subscription's area: that of the key, or one below it.</param>
    internal sealed record Request(
        [FormField("对方系统", Hint = "按其接口密钥选择")] string KeyId,
        [FormField("接收地址", MaxLength = ChangeWebhook.MaxUrlLength, Hint = ChangeWebhook.UrlHint, Example = ChangeWebhook.ExampleUrl)] string Url,
        [FormField("事件", Hint = ChangeWebhook.KindsHint)] IReadOnlyList<string> Kinds,
        [FormField("数据范围", Hint = "接口密钥的地区或其下级")] string Division
    );

    /// <param name="Secret">The signing secret, which is shown only this once.</param>
    internal sealed record Added(string Id, string Secret);

    public static async Task<Outcome<Added>> Handle(
        [Validated] Request request,
        RegistryDb db,
        Workflow<Webhook> workflow,
        ChangeWebhook change,
        IDivisions divisions,
        StepFeed steps,
        SecretBox box,
        CancellationToken ct
    )
    {
        if (await db.KeysInForce().AsNoTracking().FirstOrDefaultAsync(each => each.Id == request.KeyId, ct) is not { } key)
            return Refusal.OfField("webhook-key", "keyId", "请选择一个在用的接口密钥；如对方尚无密钥，请先签发。");
        var isWithinKeyArea =
            request.Division.StartsWith(DivisionScope.Prefix(key.Division), StringComparison.Ordinal) && divisions.Find(request.Division) is not null;
        if (request.Division != key.Division && !isWithinKeyArea)
            return Refusal.OfField("webhook-area", "division", "数据范围须是接口密钥的地区或其下级，请重新选择。");
        var hook = new Webhook
        {
            Id = NewId.Make(),
            Division = request.Division,
            KeyId = key.Id,
            Name = key.Name,
            ReadUpTo = await steps.Length(ct),
            MadeAt = db.Now,
        };
        if (change.SetUrlAndKinds(hook, key, request.Url, request.Kinds) is { } why)
            return why;
        hook.MakeSecret(box);
        await workflow.Commit(
            hook,
            workflow.BeginCreate(hook, "add", "新建推送", ct).WithReason($"{divisions.NameOf(hook.Division)}；{change.DescribeHook(hook)}")
        );
        return new Added(hook.Id, hook.Secret!);
    }
}
