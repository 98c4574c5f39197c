namespace Qingjian.Registry.Webhooks;

/// <summary>Makes one delivery attempt for one subscription. Its events are sent in order, so while one waits for a retry the others wait behind it, and a
/// receiver that is down is called ten times in a day, however many events occur.</summary>
internal sealed class SendNext(RegistryDb db, WebhookSender sender, Workflow<Webhook> workflow, LiveSignals live)
{
    /// <summary>Seconds after each failed attempt but the last: together 24 hours.</summary>
    private static readonly int[] RetryDelays = [10, 50, 240, 1_500, 5_400, 10_800, 18_000, 21_600, 28_800];

    // How long an attempt claims a delivery: twice the longest response timeout.
    private static readonly TimeSpan ClaimDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxRetryAfter = TimeSpan.FromHours(1);

    /// <returns>Whether anything was due.</returns>
    public async Task<bool> TrySend(Webhook hook, CancellationToken ct)
    {
        var delivery = await db.PendingTests(hook.Id).FirstOrDefaultAsync(ct);
        if (delivery is null && hook.State == WebhookState.Active)
            delivery = await db.PendingDeliveries(hook.Id).FirstOrDefaultAsync(ct);
        if (delivery is null)
            return false;
        // A worker that has lost its lease may not know it yet, so the delivery belongs to whichever worker first moves its next attempt time.
        var (now, row) = (db.Now, db.Deliveries.Where(d => d.Position == delivery.Position));
        DateTimeOffset? claimedUntil = now + ClaimDuration;
        var due = row.Where(d => d.State == WebhookDeliveryState.Waiting && (d.NextAt == null || d.NextAt <= now));
        if (delivery.NextAt > now || await due.ExecuteUpdateAsync(set => set.SetProperty(d => d.NextAt, claimedUntil), ct) == 0)
            return false;

        // Since the delivery was queued, its case may have been sealed or its kind unsubscribed.
        if (delivery.Kind != WebhookDelivery.TestKind && (!hook.Kinds.Contains(delivery.Kind) || await db.IsSealedFrom(delivery.ObjectId, hook.KeyId, ct)))
            return await row.ExecuteDeleteAsync(ct) > 0;

        var outcome = await sender.Send(hook, delivery, ct);
        ApplyOutcome(delivery, outcome, db.Now);
        if (delivery is { State: WebhookDeliveryState.Failed, Kind: not WebhookDelivery.TestKind })
            await GiveUp(hook.Id, delivery, outcome.Gone ? outcome.Words : $"连续{delivery.Attempts}次未送达：{outcome.Words}", ct);
        else
            await row.ExecuteUpdateAsync(
                set =>
                    set.SetProperty(d => d.State, delivery.State)
                        .SetProperty(d => d.Attempts, delivery.Attempts)
                        .SetProperty(d => d.NextAt, delivery.NextAt)
                        .SetProperty(d => d.TriedAt, delivery.TriedAt)
                        .SetProperty(d => d.Outcome, delivery.Outcome),
                ct
            );
        live.Raise(WebhookStateMachine.Table.Topic);
        return true;
    }

    private static void ApplyOutcome(WebhookDelivery delivery, WebhookOutcome outcome, DateTimeOffset now)
    {
        (delivery.Attempts, delivery.TriedAt, delivery.Outcome, delivery.NextAt) = (delivery.Attempts + 1, now, outcome.Words, null);
        if (outcome.Taken)
            delivery.State = WebhookDeliveryState.Delivered;
        else if (outcome.Gone || delivery.Kind == WebhookDelivery.TestKind || delivery.Attempts > RetryDelays.Length)
            delivery.State = WebhookDeliveryState.Failed;
        else
        {
            var requestedSeconds = Math.Min(outcome.Wait?.TotalSeconds ?? 0, MaxRetryAfter.TotalSeconds);
            delivery.NextAt = now.AddSeconds(Math.Max(RetryDelays[delivery.Attempts - 1], requestedSeconds));
        }
    }

    // Fails the delivery and stops the subscription in one commit, so that no delivery is skipped unnoticed. If somebody paused the subscription meanwhile,
    // nothing is written and the attempt is made again later.
    private async Task GiveUp(string id, WebhookDelivery delivery, string why, CancellationToken ct)
    {
        var hook = await db.Webhooks.SingleAsync(each => each.Id == id, ct);
        hook.OffAt = db.Now;
        db.Entry(delivery).Property(d => d.NextAt).IsModified = true;
        await workflow.Run<StateChange<Webhook, WebhookStateMachine.GivenUp>, WebhookStateMachine.GivenUp>(hook, new(why), ct);
    }
}
