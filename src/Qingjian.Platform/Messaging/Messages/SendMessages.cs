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
    public const string Work = "messages";
    private static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(5);
    private readonly SemaphoreSlim one = new(1, 1);

    // Each channel sends one message at a time, and all channels run in parallel, so a slow receiver delays nobody else.
    private readonly Dictionary<string, Task> underWay = [];

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        node.Plays(NodeRoles.Worker) ? leases.Hold(Work, KeepSending, stoppingToken) : Task.CompletedTask;

    private async Task KeepSending(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await Begin(ct);
                await database.Committed.Messages.Wait(LookAgain, ct);
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                break;
            }
            catch (Exception fault)
            {
                log.LogError(fault, "Messages could not be sent; trying again.");
                await Task.Delay(LookAgain, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        await Task.WhenAll(underWay.Values);
    }

    /// <summary>Tries every message that is due now, and returns when all attempts have finished.</summary>
    public async Task Step(CancellationToken ct)
    {
        while (await Begin(ct) is { Count: > 0 } sending)
            await Task.WhenAll(sending);
    }

    // Starts the next message of each free channel, and returns all sends in progress.
    private async Task<List<Task>> Begin(CancellationToken ct)
    {
        await one.WaitAsync(ct);
        try
        {
            await using var scope = scopes.AsSystem();
            var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
            var now = clock.GetUtcNow();
            var due = db.Messages.AsNoTracking().Where(message => message.NextAt != null && message.NextAt <= now);
            if (hold.IsHeld)
                due = due.Where(message => message.Kind == MessageKind.SystemAlarm);
            var waiting = await due.Select(message => message.ChannelId).Distinct().ToListAsync(ct);
            waiting.RemoveAll(channel => underWay.TryGetValue(channel, out var sending) && !sending.IsCompleted);
            var free = waiting.Count == 0 ? [] : await Free(db, now).Where(channel => waiting.Contains(channel.Id)).AsNoTracking().ToListAsync(ct);
            foreach (var channel in free)
            {
                // In a long queue the most urgent message goes first.
                var row = due.Where(message => message.ChannelId == channel.Id).OrderByDescending(message => message.Level == "red");
                if (await row.ThenBy(message => message.NextAt).Select(message => message.Id).FirstOrDefaultAsync(ct) is { } next)
                    _ = LookAfter(underWay[channel.Id] = Carry(channel, next, ct), MessageChannel.PaceOf(channel.Kind));
            }
            return [.. underWay.Values.Where(sending => !sending.IsCompleted)];
        }
        finally
        {
            one.Release();
        }
    }

    private static IQueryable<MessageChannel> Free(PlatformDb db, DateTimeOffset now)
    {
        // No pause is that long, so the clock was ahead when it began.
        var impossible = now + 2 * MessageSender.LongestPause;
        return db.Channels.Where(channel => channel.FreeAt == null || channel.FreeAt <= now || channel.FreeAt > impossible);
    }

    // Wakes the sending loop once the channel is free again, since it may have more messages.
    private async Task LookAfter(Task sending, TimeSpan pace)
    {
        await sending;
        await Task.Delay(pace);
        database.Committed.Messages.Ring();
    }

    private async Task Carry(MessageChannel channel, string id, CancellationToken ct)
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
            await Task.Delay(LookAgain, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task Send(MessageChannel channel, string id, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var now = clock.GetUtcNow();
        // Another program of the same installation may be sending too: the first to advance the robot's next sending time and the message's lease gets the
        // message.
        DateTimeOffset? free = now + MessageChannel.PaceOf(channel.Kind);
        if (free > now && await Free(db, now).Where(c => c.Id == channel.Id).ExecuteUpdateAsync(set => set.SetProperty(c => c.FreeAt, free), ct) == 0)
            return;
        DateTimeOffset? lease = now.AddSeconds(options.Value.AnswerSeconds * 3);
        if (
            await db
                .Messages.Where(m => m.Id == id && m.NextAt != null && m.NextAt <= now)
                .ExecuteUpdateAsync(set => set.SetProperty(m => m.NextAt, lease), ct) == 0
        )
            return;
        var message = await db.Messages.SingleAsync(m => m.Id == id, ct);
        var came =
            await ReceiverLeft(message, db, scope.ServiceProvider, ct) ? new DeliveryResult("接收人已经不在这个岗位，或者换了接收账号，不再发送", Over: true)
            : channel.Enabled ? await sender.Deliver(channel, message, ct)
            : new DeliveryResult("通道已停用");
        now = clock.GetUtcNow();
        if (came.Pause is { } pause)
        {
            free = now + pause;
            await db.Channels.Where(c => c.Id == channel.Id).ExecuteUpdateAsync(set => set.SetProperty(c => c.FreeAt, free), ct);
        }
        await db.Commit(Settle(message, channel, came, now, options.Value.Waits), ct);
    }

    // The recipient's last day may have passed while the message waited for the quiet hours to end or for another attempt.
    private static async Task<bool> ReceiverLeft(OutsideMessage message, PlatformDb db, IServiceProvider services, CancellationToken ct)
    {
        if (message.Test)
            return false;
        if (message.SubscriptionId is { } id)
            return await db.Subscriptions.Where(each => each.Id == id).Select(each => each.PostId).FirstOrDefaultAsync(ct) is { } post
                && (await services.GetRequiredService<IEndedPosts>().Among([post], ct)).Count > 0;
        return message is { ChannelKind: ChannelKind.WeComApp, EnterpriseId: { } firm }
            && (await services.GetRequiredService<IEnterpriseContacts>().Of(firm, ct)).All(contact => contact.WeCom != message.Address);
    }

    /// <summary>What an attempt leads to: sent, tried again later, or dead.</summary>
    internal static AuditRecord Settle(OutsideMessage message, MessageChannel channel, DeliveryResult came, DateTimeOffset now, int[] waits)
    {
        message.Fault = came.Fault;
        if (came.Pause is { } pause && !message.Test)
        {
            (message.State, message.NextAt) = (MessageState.Retrying, QuietHours.Leave(now + pause, channel, message.Level));
            return new AuditRecord("message.pause", "message", message.Id, $"{message.Number} 经{message.ChannelName}暂缓，对方限制发送速度") { Reason = came.Fault };
        }
        message.Attempts++;
        if (came.Fault is null)
        {
            (message.State, message.SentAt, message.NextAt, message.Reference) = (MessageState.Sent, now, null, came.Reference);
            return new AuditRecord("message.send", "message", message.Id, $"{message.Number} 经{message.ChannelName}发出");
        }
        if (message.Test || came.Over || message.Attempts > waits.Length)
        {
            (message.State, message.NextAt) = (MessageState.Dead, null);
            return new AuditRecord("message.dead", "message", message.Id, $"{message.Number} 经{message.ChannelName}发送失败") { Reason = came.Fault };
        }
        (message.State, message.NextAt) = (MessageState.Retrying, QuietHours.Leave(now.AddSeconds(waits[message.Attempts - 1]), channel, message.Level));
        return new AuditRecord("message.retry", "message", message.Id, $"{message.Number} 经{message.ChannelName}第{message.Attempts}次未送达") { Reason = came.Fault };
    }

    /// <inheritdoc />
    public override void Dispose()
    {
        one.Dispose();
        base.Dispose();
    }
}
