using Microsoft.Extensions.Configuration;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Webhooks;

/// <summary>Creates webhook deliveries from events. The audit log records for whom, and how many.</summary>
internal sealed class QueueEvents(RegistryDb db, StepFeed feed, IServiceScopeFactory scopes, IConfiguration settings) : IWebhooks
{
    private const int MaxLookedAt = 1_000;

    public async Task TellAll(IReadOnlyList<WebhookEvent> events, CancellationToken ct)
    {
        var hooks = await db.Subscribed().AsNoTracking().ToListAsync(ct);
        var made =
            from happened in events
            from hook in hooks
            where hook.Kinds.Contains(happened.Kind) && happened.Division.StartsWith(DivisionScope.Prefix(hook.Division), StringComparison.Ordinal)
            select (hook, For(hook, happened));
        await Keep([.. made], ct);
    }

    /// <summary>Queues the next history entries of entities for one subscription. The position in the log advances afterwards: after an interruption in
    /// between, the entries are read again.</summary>
    /// <returns>Whether there were any new log entries to read.</returns>
    public async Task<bool> Steps(Webhook hook, CancellationToken ct)
    {
        var until = Math.Min(hook.ReadUpTo + MaxLookedAt, await feed.Length(ct));
        if (until <= hook.ReadUpTo)
            return false;
        // Reads with the rights of the subscription's key: within its area, and restricted by seals.
        await using var reader = scopes.CreateAsyncScope();
        var area = DivisionScope.Prefix(hook.Division);
        reader.ServiceProvider.GetRequiredService<CallerContext>().Current = new(
            hook.KeyId,
            hook.Name,
            "",
            "接口密钥",
            Role.SuperiorReader,
            null,
            area,
            null,
            null
        );
        var steps = await reader.ServiceProvider.GetRequiredService<StepFeed>().Between(hook.ReadUpTo, until, hook.Kinds, ct);
        await Keep(steps.ConvertAll(step => (hook, For(hook, EventOf(step)))), ct);
        await db.Webhooks.Where(each => each.Id == hook.Id && each.ReadUpTo < until).ExecuteUpdateAsync(set => set.SetProperty(h => h.ReadUpTo, until), ct);
        return true;
    }

    public WebhookDelivery For(Webhook hook, WebhookEvent happened) => WebhookDelivery.Of(hook, happened, settings["Site:PublicAddress"], db.Now);

    private static WebhookEvent EventOf(EntityMoved step) =>
        new(step.StepId, step.Kind, step.Act[(step.Act.IndexOf('.', StringComparison.Ordinal) + 1)..], step.Id, step.Division, step.At, step.Path)
        {
            State = Camel(step.ToState),
            FormerState = Camel(step.FromState),
        };

    private static string? Camel(string? state) => state is null ? null : JsonNamingPolicy.CamelCase.ConvertName(state);

    private async Task Keep(List<(Webhook Hook, WebhookDelivery Delivery)> made, CancellationToken ct)
    {
        if (made.Count == 0)
            return;
        var ids = made.ConvertAll(each => each.Delivery.Id);
        var queued = await db.Deliveries.Where(d => ids.Contains(d.Id)).Select(d => d.Id).ToHashSetAsync(ct);
        made.RemoveAll(each => !queued.Add(each.Delivery.Id));
        if (made.Count == 0)
            return;
        db.AddRange(made.Select(each => each.Delivery));
        var audits = made.GroupBy(each => each.Hook, (hook, own) => new AuditRecord("webhook.queue", "webhook", hook.Id, $"向“{hook.Name}”推送事件{own.Count()}条"));
        await db.CommitAll([.. audits], ct);
    }
}
