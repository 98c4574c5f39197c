using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Empties the outbox: takes each due message, hands it over, and records the result. A message that was being sent when the program died is taken
/// again after its lease, so a receiver may get it twice (the mail's Message-ID shows this), but it is never lost.</summary>
internal sealed class SendMessages(
    IServiceScopeFactory scopes,
    MainDatabase database,
    Node node,
    Leases leases,
    MessageSender sender,
    IOptions<MessageOptions> options,
    LiveSignals live,
    ClockHold hold,
    TimeProvider clock,
    ILogger<SendMessages> log
) : BackgroundService
{
    /// <summary>The name of this service's lease.</summary>
    public const string LeaseName = "messages";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private readonly SemaphoreSlim gate = new(1, 1);

    // Each channel sends one message at a time, and all channels run in parallel, so a slow receiver delays nobody else.
    private readonly Dictionary<string, Task> sendingByChannel = [];

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        node.HasAnyRole(NodeRoles.Worker) ? leases.Hold(LeaseName, KeepSending, stoppingToken) : Task.CompletedTask;

    private async Task KeepSending(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await StartDueSends(ct);
                await database.Committed.Messages.Wait(PollInterval, ct);
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                break;
            }
            catch (Exception fault)
            {
                log.LogError(fault, "Messages could not be sent; trying again.");
                await Task.Delay(PollInterval, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        await Task.WhenAll(sendingByChannel.Values);
    }

    /// <summary>Tries every message that is due now, and returns when all attempts have finished.</summary>
    public async Task Step(CancellationToken ct)
    {
        while (await StartDueSends(ct) is { Count: > 0 } sending)
            await Task.WhenAll(sending);
    }

    // Starts the next message of each free channel, and returns all sends in progress.
    private async Task<List<Task>> StartDueSends(CancellationToken ct)
    {
        await gate.WaitAsync(ct);
        try
        {
            await using var scope = scopes.AsSystem();
            var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
            var now = clock.GetUtcNow();
            var due = db.Messages.AsNoTracking().Where(message => message.NextAt != null && message.NextAt <= now);
            if (hold.IsHeld)
                due = due.Where(message => message.Kind == MessageKind.SystemAlarm);
            var waitingChannelIds = await due.Select(message => message.ChannelId).Distinct().ToListAsync(ct);
            waitingChannelIds.RemoveAll(channel => sendingByChannel.TryGetValue(channel, out var sending) && !sending.IsCompleted);
            var freeChannels =
                waitingChannelIds.Count == 0
                    ? []
                    : await QueryFreeChannels(db, now).Where(channel => waitingChannelIds.Contains(channel.Id)).AsNoTracking().ToListAsync(ct);
            foreach (var channel in freeChannels)
            {
                // In a long queue the most urgent message goes first.
                var row = due.Where(message => message.ChannelId == channel.Id).OrderByDescending(message => message.Level == "red");
                if (await row.ThenBy(message => message.NextAt).Select(message => message.Id).FirstOrDefaultAsync(ct) is { } next)
                    _ = WakeAfterSend(sendingByChannel[channel.Id] = TrySend(channel, next, ct), MessageChannel.GetMinInterval(channel.Kind));
            }
            return [.. sendingByChannel.Values.Where(sending => !sending.IsCompleted)];
        }
        finally
        {
            gate.Release();
        }
    }

    private static IQueryable<MessageChannel> QueryFreeChannels(PlatformDb db, DateTimeOffset now)
    {
        // No pause is that long, so the clock was ahead when it began.
        var latestPlausible = now + 2 * MessageSender.LongestPause;
        return db.Channels.Where(channel => channel.FreeAt == null || channel.FreeAt <= now || channel.FreeAt > latestPlausible);
    }

    // Wakes the sending loop once the channel is free again, since it may have more messages.
    private async Task WakeAfterSend(Task sending, TimeSpan pace)
    {
        await sending;
        await Task.Delay(pace);
        database.Committed.Messages.Ring();
    }

    private async Task TrySend(MessageChannel channel, string id, CancellationToken ct)
    {
        try
        {
            await Send(channel, id, ct);
            live.Raise("messages");
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        { /* taken again after its lease */
        }
        catch (Exception fault)
        {
            log.LogError(fault, "What came of a message could not be written; it is taken again after its lease.");
            await Task.Delay(PollInterval, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task Send(MessageChannel channel, string id, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var now = clock.GetUtcNow();
        // Another program of the same installation may be sending too: the first to advance the robot's next sending time and the message's lease gets the
        // message.
        DateTimeOffset? freeAt = now + MessageChannel.GetMinInterval(channel.Kind);
        if (
            freeAt > now
            && await QueryFreeChannels(db, now).Where(c => c.Id == channel.Id).ExecuteUpdateAsync(set => set.SetProperty(c => c.FreeAt, freeAt), ct) == 0
        )
            return;
        DateTimeOffset? lease = now.AddSeconds(options.Value.AnswerSeconds * 3);
        if (
            await db.Messages.Where(m => m.Id == id && m.NextAt != null && m.NextAt <= now).ExecuteUpdateAsync(set => set.SetProperty(m => m.NextAt, lease), ct)
            == 0
        )
            return;
        var message = await db.Messages.SingleAsync(m => m.Id == id, ct);
        var result =
            await HasReceiverLeft(message, db, scope.ServiceProvider, ct) ? new DeliveryResult("接收人已经不在该岗位，或已更换接收账号，不再发送", Over: true)
            : channel.Enabled ? await sender.Deliver(channel, message, ct)
            : new DeliveryResult("通道已停用");
        now = clock.GetUtcNow();
        if (result.Pause is { } pause)
        {
            freeAt = now + pause;
            await db.Channels.Where(c => c.Id == channel.Id).ExecuteUpdateAsync(set => set.SetProperty(c => c.FreeAt, freeAt), ct);
        }
        await db.Commit(Settle(message, channel, result, now, options.Value.Waits), ct);
    }

    // The recipient's last day may have passed while the message waited for the quiet hours to end or for another attempt.
    private static async Task<bool> HasReceiverLeft(OutsideMessage message, PlatformDb db, IServiceProvider services, CancellationToken ct)
    {
        if (message.Test)
            return false;
        if (message.SubscriptionId is { } id)
            return await db.Subscriptions.Where(each => each.Id == id).Select(each => each.PostId).FirstOrDefaultAsync(ct) is { } post
                && (await services.GetRequiredService<IEndedPosts>().FindEnded([post], ct)).Count > 0;
        return message is { ChannelKind: ChannelKind.WeComApp, EnterpriseId: { } firm }
            && (await services.GetRequiredService<IEnterpriseContacts>().ListContacts(firm, ct)).All(contact => contact.WeCom != message.Address);
    }

    /// <summary>What an attempt leads to: sent, tried again later, or dead.</summary>
    internal static AuditRecord Settle(OutsideMessage message, MessageChannel channel, DeliveryResult result, DateTimeOffset now, int[] waits)
    {
        message.Fault = result.Fault;
        if (result.Pause is { } pause && !message.Test)
        {
            (message.State, message.NextAt) = (MessageState.Retrying, QuietHours.GetSendTime(now + pause, channel, message.Level));
            return new AuditRecord("message.pause", "message", message.Id, $"{message.Number} 经{message.ChannelName}暂缓，对方限制发送速度")
            {
                Reason = result.Fault,
            };
        }
        message.Attempts++;
        if (result.Fault is null)
        {
            (message.State, message.SentAt, message.NextAt, message.Reference) = (MessageState.Sent, now, null, result.Reference);
            return new AuditRecord("message.send", "message", message.Id, $"{message.Number} 经{message.ChannelName}发出");
        }
        if (message.Test || result.Over || message.Attempts > waits.Length)
        {
            (message.State, message.NextAt) = (MessageState.Dead, null);
            return new AuditRecord("message.dead", "message", message.Id, $"{message.Number} 经{message.ChannelName}发送失败") { Reason = result.Fault };
        }
        (message.State, message.NextAt) = (MessageState.Retrying, QuietHours.GetSendTime(now.AddSeconds(waits[message.Attempts - 1]), channel, message.Level));
        return new AuditRecord("message.retry", "message", message.Id, $"{message.Number} 经{message.ChannelName}第{message.Attempts}次未送达")
        {
            Reason = result.Fault,
        };
    }

    /// <inheritdoc />
    public override void Dispose()
    {
        gate.Dispose();
        base.Dispose();
    }
}
