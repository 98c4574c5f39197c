using Qingjian.Platform.EvidenceLog;

namespace Qingjian.Exchange.Changes;

/// <summary>What other systems can have pushed to them: the steps that the feed of things tells, and what monitoring finds.</summary>
[StoredName("exchange.tell-webhooks", Title = "生成事件推送")]
internal sealed class TellWebhooks(IWebhooks webhooks, ISources sources, TimeProvider clock)
    : IHear<VerdictReached>,
        IHear<ExceedanceEnded>,
        IHearMany<AlarmConditionRaised>,
        IHear<LinkSilent>,
        IHear<LinkBack>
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
        foreach (var (kind, permission) in ListEntityChanges.Told)
            services.AddSingleton(all => new WebhookKind(kind, all.GetRequiredService<ObjectWords>().All[kind], permission));
        services.Hears<VerdictReached, TellWebhooks>().Hears<ExceedanceEnded, TellWebhooks>().Hears<AlarmConditionRaised, TellWebhooks>();
        services.Hears<LinkSilent, TellWebhooks>().Hears<LinkBack, TellWebhooks>();
    }

    public Task Hear(VerdictReached fact, CancellationToken ct) =>
        webhooks.Tell(
            new($"{fact.VerdictId} {fact.Trigger}", Verdict, "reached", fact.VerdictId, fact.Division, clock.GetUtcNow(), $"/verdicts/{fact.VerdictId}")
            {
                State = fact.Trigger,
                OutletId = fact.OutletId,
            },
            ct
        );

    public Task Hear(ExceedanceEnded fact, CancellationToken ct) =>
        fact.Withdrawn is { } id
            ? AtOutlet(fact.OutletId, new(id, Verdict, "withdrawn", id, "", clock.GetUtcNow(), $"/verdicts/{id}"), ct)
            : Task.CompletedTask;

    public async Task Hear(IReadOnlyList<AlarmConditionRaised> facts, CancellationToken ct)
    {
        var outlets = await sources.Outlets([.. facts.Select(fact => fact.OutletId).Distinct()], ct);
        var events =
            from fact in facts
            join outlet in outlets.Values on fact.OutletId equals outlet.Id
            select new WebhookEvent(fact.StepId, Alarm, "raised", fact.ConditionId, outlet.Division, fact.At, $"/alarm-conditions/{fact.ConditionId}")
            {
                State = fact.Colour,
                OutletId = outlet.Id,
            };
        await webhooks.TellAll([.. events], ct);
    }

    public Task Hear(LinkSilent fact, CancellationToken ct) =>
        AtOutlet(fact.OutletId, new($"{fact.SilenceId} {fact.OutletId}", Silence, "began", fact.SilenceId, "", fact.Since, "/links/silences"), ct);

    public Task Hear(LinkBack fact, CancellationToken ct) =>
        AtOutlet(fact.OutletId, new($"{fact.SilenceId} {fact.OutletId}", Silence, "ended", fact.SilenceId, "", fact.At, "/links/silences"), ct);

    private async Task AtOutlet(string outletId, WebhookEvent happened, CancellationToken ct)
    {
        if (await sources.Outlet(outletId, ct) is { } outlet)
            await webhooks.Tell(happened with { Division = outlet.Division, OutletId = outletId }, ct);
    }
}
