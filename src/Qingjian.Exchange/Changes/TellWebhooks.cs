using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Exchange.Changes;

/// <summary>What other systems can have pushed to them: the history entries of the entity change feed, and what monitoring finds.</summary>
[StoredName("exchange.tell-webhooks", Title = "生成事件推送")]
internal sealed class TellWebhooks(IWebhooks webhooks, ISources sources, TimeProvider clock)
    : IHandle<VerdictReached>,
        IHandle<ExceedanceEnded>,
        IHandleMany<AlarmConditionRaised>,
        IHandle<LinkSilent>,
        IHandle<LinkBack>
{
    private const string Verdict = "verdict",
        Alarm = "alarm",
        Silence = "silence";

    public static void Add(IServiceCollection services)
    {
        services
            .AddSingleton(new WebhookKind(Verdict, "超标和预警", Permission.ReadVerdicts))
            .AddSingleton(new WebhookKind(Alarm, "报警条件触发", Permission.ReadDuty))
            .AddSingleton(new WebhookKind(Silence, "传输中断和恢复", Permission.ReadReadings));
        foreach (var (kind, permission) in ListEntityChanges.FeedKinds)
            services.AddSingleton(all => new WebhookKind(kind, all.GetRequiredService<ObjectWords>().All[kind], permission));
        services.AddHandler<VerdictReached, TellWebhooks>().AddHandler<ExceedanceEnded, TellWebhooks>().AddHandler<AlarmConditionRaised, TellWebhooks>();
        services.AddHandler<LinkSilent, TellWebhooks>().AddHandler<LinkBack, TellWebhooks>();
    }

    public Task HandleEvent(VerdictReached message, CancellationToken ct) =>
        webhooks.Publish(
            new(
                $"{message.VerdictId} {message.Trigger}",
                Verdict,
                "reached",
                message.VerdictId,
                message.Division,
                clock.GetUtcNow(),
                $"/verdicts/{message.VerdictId}"
            )
            {
                State = message.Trigger,
                OutletId = message.OutletId,
            },
            ct
        );

    public Task HandleEvent(ExceedanceEnded message, CancellationToken ct) =>
        message.Withdrawn is { } id
            ? NotifyForOutlet(message.OutletId, new(id, Verdict, "withdrawn", id, "", clock.GetUtcNow(), $"/verdicts/{id}"), ct)
            : Task.CompletedTask;

    public async Task HandleEvents(IReadOnlyList<AlarmConditionRaised> messages, CancellationToken ct)
    {
        var outlets = await sources.LoadOutlets([.. messages.Select(fact => fact.OutletId).Distinct()], ct);
        var events =
            from fact in messages
            join outlet in outlets.Values on fact.OutletId equals outlet.Id
            select new WebhookEvent(fact.StepId, Alarm, "raised", fact.ConditionId, outlet.Division, fact.At, $"/alarm-conditions/{fact.ConditionId}")
            {
                State = fact.Colour,
                OutletId = outlet.Id,
            };
        await webhooks.PublishAll([.. events], ct);
    }

    public Task HandleEvent(LinkSilent message, CancellationToken ct) =>
        NotifyForOutlet(
            message.OutletId,
            new($"{message.SilenceId} {message.OutletId}", Silence, "began", message.SilenceId, "", message.Since, "/links/silences"),
            ct
        );

    public Task HandleEvent(LinkBack message, CancellationToken ct) =>
        NotifyForOutlet(
            message.OutletId,
            new($"{message.SilenceId} {message.OutletId}", Silence, "ended", message.SilenceId, "", message.At, "/links/silences"),
            ct
        );

    private async Task NotifyForOutlet(string outletId, WebhookEvent webhookEvent, CancellationToken ct)
    {
        if (await sources.FindOutlet(outletId, ct) is { } outlet)
            await webhooks.Publish(webhookEvent with { Division = outlet.Division, OutletId = outletId }, ct);
    }
}
