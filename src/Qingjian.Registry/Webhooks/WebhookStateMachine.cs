namespace Qingjian.Registry.Webhooks;

internal static class WebhookStateMachine
{
    private static readonly Transition<WebhookState> NotEnded = Transition.From(WebhookState.Active, WebhookState.Paused, WebhookState.Off);

    /// <summary>The receiver cannot be reached, or wants no more deliveries.</summary>
    internal sealed record GivenUp(string Reason) : IHasReason;

    /// <summary>The subscription's key has expired or was revoked.</summary>
    internal sealed record KeyEnded(string Reason) : IHasReason;

    /// <summary>The subscription has been stopped for too long to keep the events that it missed.</summary>
    internal sealed record Forsaken(string Reason) : IHasReason;

    public static readonly StateMachine<Webhook, WebhookState> Table = new StateMachine<Webhook, WebhookState>("webhook", "事件推送")
        .UserAction<RestartWebhook, RestartWebhook.Request>(
            "restart",
            "重新启用",
            Permission.ManagePeople,
            Transition.From(WebhookState.Off).To(WebhookState.Active)
        )
        .UserAction<EmptyRequest>("resume", "继续推送", Permission.ManagePeople, Transition.From(WebhookState.Paused).To(WebhookState.Active))
        .UserAction<TestWebhook, EmptyRequest>("test", "发送测试", Permission.ManagePeople, NotEnded)
        .UserAction<ChangeWebhook, ChangeWebhook.Request>("change", "修改", Permission.ManagePeople, NotEnded)
        .UserAction<RotateWebhook, RotateWebhook.Request, AddWebhook.Added>("rotate", "轮换密钥", Permission.ManagePeople, NotEnded, (hook, _) =>
            Task.FromResult(new AddWebhook.Added(hook.Id, hook.Secret!))
        )
        .UserAction<EmptyRequest>("pause", "暂停", Permission.ManagePeople, Transition.From(WebhookState.Active).To(WebhookState.Paused))
        .UserAction<ReasonRequest>("end", "终止", Permission.ManagePeople, NotEnded.To(WebhookState.Ended))
        .SystemAction<StateChange<Webhook, GivenUp>, GivenUp>("give-up", "自动停止", Transition.From(WebhookState.Active).To(WebhookState.Off))
        .SystemAction<StateChange<Webhook, Forsaken>, Forsaken>(
            "forsake",
            "停止过久而终止",
            Transition.From(WebhookState.Paused, WebhookState.Off).To(WebhookState.Ended)
        )
        .SystemAction<StateChange<Webhook, KeyEnded>, KeyEnded>("lapse", "随接口密钥终止", NotEnded.To(WebhookState.Ended));
}
