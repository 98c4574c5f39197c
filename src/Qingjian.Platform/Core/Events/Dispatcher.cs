using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Core.Events;

/// <summary>Takes events from the outbox in order and delivers each to its handlers, at least once; receipts make that exactly once. An event on which a
/// handler failed is delivered again, after longer and longer pauses, until it is handled.</summary>
internal sealed class Dispatcher(
    IServiceScopeFactory scopes,
    IEnumerable<Subscription> subscriptions,
    IEnumerable<MigrationSource> modules,
    IEnumerable<Preparation> preparations,
    MainDatabase database,
    Node node,
    Leases leases,
    LiveSignals live,
    ClockHold hold,
    TimeProvider clock,
    ILogger<Dispatcher> log
) : BackgroundService
{
    private const double LongestPauseSeconds = 300;

    // A commit wakes the dispatcher; events that failed before or were held back are found by polling at this interval.
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    // Two deliveries at once would both handle an event; the slower one's transaction then fails on the receipt.
    private readonly SemaphoreSlim deliveryLock = new(1, 1);
    private readonly ILookup<string, Subscription> subscriptionsByType = subscriptions.ToLookup(s => StoredNameAttribute.Of(s.EventType));

    // The events that this program declares, whether or not they have a handler. A name that is neither declared nor subscribed to was written by another
    // program.
    private readonly Lazy<HashSet<string>> declaredEvents = new(() => [.. modules.FindTypesWith<StoredNameAttribute>().Select(StoredNameAttribute.Of)]);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        node.HasAnyRole(NodeRoles.Worker) ? leases.Hold("facts", DeliverContinuously, stoppingToken) : Task.CompletedTask;

    private async Task DeliverContinuously(CancellationToken ct)
    {
        hold.WatchThisWork();
        while (!ct.IsCancellationRequested)
        {
            try
            {
                if (hold.IsHeld || await DeliverPending(ct) == 0)
                    await database.Committed.Facts.Wait(PollInterval, ct);
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                return;
            }
            catch (Exception fault)
            {
                log.LogError(fault, "Facts could not be told; trying again.");
                await Task.Delay(1000, ct);
            }
        }
    }

    /// <summary>Delivers the events that are pending now, and returns how many were tried.</summary>
    public async Task<int> DeliverPending(CancellationToken ct)
    {
        await deliveryLock.WaitAsync(ct);
        try
        {
            return await DeliverNow(ct);
        }
        finally
        {
            deliveryLock.Release();
        }
    }

    /// <inheritdoc />
    public override void Dispose()
    {
        deliveryLock.Dispose();
        base.Dispose();
    }

    private async Task<int> DeliverNow(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var now = clock.GetUtcNow();
        // New events come first, then one that failed before: however many fail, and however slowly, the others do not wait for them.
        var waiting = db.Outbox.AsNoTracking().Where(row => row.ToldAt == null);
        var pending = await waiting
            .Where(row => row.Attempts == 0 && (row.NextAt == null || row.NextAt <= now))
            .OrderBy(row => row.Position)
            .Take(100)
            .ToListAsync(ct);
        pending.AddRange(await waiting.Where(row => row.Attempts > 0 && row.NextAt <= now).OrderBy(row => row.NextAt).Take(1).ToListAsync(ct));
        // A large import publishes one event for each row, so events without a handler are marked as delivered all at once.
        var unsubscribed = pending
            .Where(row => row.Attempts == 0 && !subscriptionsByType.Contains(row.Type) && declaredEvents.Value.Contains(row.Type))
            .ToList();
        if (unsubscribed.Count > 0)
            await MarkDelivered(db, unsubscribed, ct);
        var toDeliver = pending.Except(unsubscribed).ToList();
        for (var at = 0; at < toDeliver.Count; )
        {
            var run = toDeliver.Skip(at).TakeWhile(CanBeBatched).DefaultIfEmpty(toDeliver[at]).ToList();
            foreach (var sameType in run.GroupBy(row => row.Type, (_, rows) => rows.ToList()))
                if (sameType.Count > 1 && await DeliverTogether(db, sameType, ct))
                    await MarkDelivered(db, sameType, ct);
                else
                    foreach (var row in sameType)
                        await Deliver(db, row, ct);
            at += run.Count;
        }
        return pending.Count;
    }

    private bool CanBeBatched(OutboxRow row) =>
        row.Attempts == 0 && subscriptionsByType.Contains(row.Type) && subscriptionsByType[row.Type].All(listener => listener.Many);

    private Task<int> MarkDelivered(PlatformDb db, List<OutboxRow> rows, CancellationToken ct)
    {
        var (positions, now) = (rows.ConvertAll(row => row.Position), clock.GetUtcNow());
        return db
            .Outbox.Where(row => positions.Contains(row.Position))
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.ToldAt, (DateTimeOffset?)now).SetProperty(row => row.Attempts, 1), ct);
    }

    // False after a fault: when the events are delivered singly, only the one that caused the fault stays behind.
    private async Task<bool> DeliverTogether(PlatformDb db, List<OutboxRow> rows, CancellationToken ct)
    {
        try
        {
            foreach (var (listener, unhandledRows) in await ListUnhandled(db, rows, ct))
                await Deliver(unhandledRows, listener, ct);
            return true;
        }
        catch (Exception fault) when (!ct.IsCancellationRequested)
        {
            log.LogWarning(fault, "{Count} facts ({Type}) could not be heard together; they are told singly.", rows.Count, rows[0].Type);
            return false;
        }
    }

    private async Task Deliver(PlatformDb db, OutboxRow row, CancellationToken ct)
    {
        var known = subscriptionsByType.Contains(row.Type) || declaredEvents.Value.Contains(row.Type);
        List<string> failed = [],
            faults = known ? [] : ["当前版本无法识别该事项，可能由其他版本写入。该事项将继续保留，由支持的版本处理。"];
        foreach (var (listener, unhandledRows) in await ListUnhandled(db, [row], ct))
        {
            try
            {
                await Deliver(unhandledRows, listener, ct);
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                throw;
            }
            catch (Exception e)
            {
                log.LogWarning(e, "{Listener} failed to hear fact {Position} ({Type}).", listener.HandlerType.Name, row.Position, row.Type);
                failed.Add(StoredNameAttribute.Of(listener.HandlerType));
                faults.Add($"{e.GetType().Name}: {e.Message}");
            }
        }
        var now = clock.GetUtcNow();
        var deliveredAt = faults.Count == 0 ? now : (DateTimeOffset?)null;
        var (listeners, fault) = (failed.Count == 0 ? null : string.Join(' ', failed), faults.Count == 0 ? null : string.Join('\n', faults));
        var next = now.AddSeconds(Math.Min(LongestPauseSeconds, Math.Pow(2, row.Attempts)));
        await db
            .Outbox.Where(r => r.Position == row.Position)
            .ExecuteUpdateAsync(
                set =>
                    set.SetProperty(r => r.ToldAt, deliveredAt)
                        .SetProperty(r => r.Attempts, row.Attempts + 1)
                        .SetProperty(r => r.NextAt, next)
                        .SetProperty(r => r.Listener, listeners)
                        .SetProperty(r => r.Fault, fault),
                ct
            );
        if (row.Attempts > 0 || fault is not null)
            live.Raise("facts");
    }

    // For each handler, the events of one type for which it has no receipt.
    private async Task<List<(Subscription Listener, List<OutboxRow> Open)>> ListUnhandled(PlatformDb db, List<OutboxRow> rows, CancellationToken ct)
    {
        var listeners = subscriptionsByType[rows[0].Type].ToList();
        var (names, positions) = (listeners.ConvertAll(each => StoredNameAttribute.Of(each.HandlerType)), rows.ConvertAll(row => row.Position));
        var receipts = await db.Inbox.AsNoTracking().Where(r => names.Contains(r.Listener) && positions.Contains(r.FactId)).ToListAsync(ct);
        var done = receipts.Select(r => (r.Listener, r.FactId)).ToHashSet();
        var all = listeners.Zip(names, (listener, name) => (listener, Open: rows.FindAll(row => !done.Contains((name, row.Position)))));
        return [.. all.Where(each => each.Open.Count > 0)];
    }

    private async Task Deliver(List<OutboxRow> unhandledRows, Subscription listener, CancellationToken ct)
    {
        await using var scope = scopes.CreateAsyncScope();
        var caller = scope.ServiceProvider.GetRequiredService<CallerContext>();
        caller.Current = Caller.System;
        foreach (var preparation in preparations.Where(each => each.Fact == listener.EventType))
            await preparation.Run(scope.ServiceProvider, ct);
        caller.Receipt = new Receipt(StoredNameAttribute.Of(listener.HandlerType), unhandledRows.ConvertAll(row => row.Position));
        await listener.Deliver(
            scope.ServiceProvider,
            unhandledRows.ConvertAll(row => JsonSerializer.Deserialize(row.Content, listener.EventType, StoredJson.Options)!),
            ct
        );
        caller.Receipt = null;
    }
}
