namespace Qingjian.Registry.Webhooks;

internal static class WebhookLife
{
    private static readonly Way<WebhookState> Living = Way.From(WebhookState.Active, WebhookState.Paused, WebhookState.Off);

    /// <summary>The receiver cannot be reached, or wants no more.</summary>
    internal sealed record GivenUp(string Reason) : IHasReason;

    /// <summary>Its key has expired or was revoked.</summary>
    internal sealed record KeyEnded(string Reason) : IHasReason;

    /// <summary>It has stood still for too long to keep what it missed.</summary>
    internal sealed record Forsaken(string Reason) : IHasReason;

    public static readonly Life<Webhook, WebhookState> Table = new Life<Webhook, WebhookState>("webhook", "事件推送")
        .Act<RestartWebhook, RestartWebhook.Request>("restart", "重新启用", Permission.ManagePeople, Way.From(WebhookState.Off).To(WebhookState.Active))
        .Act<EmptyRequest>("resume", "继续推送", Permission.ManagePeople, Way.From(WebhookState.Paused).To(WebhookState.Active))
        .Act<TestWebhook, EmptyRequest>("test", "发送测试", Permission.ManagePeople, Living)
        .Act<ChangeWebhook, ChangeWebhook.Request>("change", "修改", Permission.ManagePeople, Living)
        .Act<RotateWebhook, RotateWebhook.Request, AddWebhook.Added>("rotate", "轮换密钥", Permission.ManagePeople, Living, (hook, _) =>
            Task.FromResult(new AddWebhook.Added(hook.Id, hook.Secret!))
        )
        .Act<EmptyRequest>("pause", "暂停", Permission.ManagePeople, Way.From(WebhookState.Active).To(WebhookState.Paused))
        .Act<ReasonRequest>("end", "终止", Permission.ManagePeople, Living.To(WebhookState.Ended))
        .House<Moves<Webhook, GivenUp>, GivenUp>("give-up", "自动停止", Way.From(WebhookState.Active).To(WebhookState.Off))
        .House<Moves<Webhook, Forsaken>, Forsaken>("forsake", "停止过久而终止", Way.From(WebhookState.Paused, WebhookState.Off).To(WebhookState.Ended))
        .House<Moves<Webhook, KeyEnded>, KeyEnded>("lapse", "随接口密钥终止", Living.To(WebhookState.Ended));
}
