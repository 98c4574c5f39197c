using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Core.Clocks;

/// <summary>Keeps the <see cref="ClockHold"/> of this program and the <see cref="StoredTime"/> in step, and records when a hold begins and ends.</summary>
internal sealed partial class WatchClockHold(
    ClockHold hold,
    MainDatabase database,
    Jobs jobs,
    Node node,
    LiveSignals live,
    IServiceScopeFactory scopes,
    TimeProvider clock,
    ILogger<WatchClockHold> log,
    ScheduleHold? demo = null
) : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StoreEvery = TimeSpan.FromMinutes(1);

    // Earlier versions stored no time. Their last audit record tells only when somebody last did something, and they may have run long after that.
    private static readonly TimeSpan MaxAfterLastRecord = TimeSpan.FromDays(60);

    private readonly SemaphoreSlim mutex = new(1, 1);
    private long confirmations;
    private long? storedAt;
    private bool holdIsRecorded;

    /// <summary>What is wrong with the clock of this program, in Chinese; null while it is trusted.</summary>
    public string? Notice =>
        hold.Jump is var (expected, shown)
            ? $"服务器 {node.Name} 的时间是{FormatTime(shown)}，比系统记录的时间（{FormatTime(expected)}）{(shown > expected ? "快" : "慢")}{MachineClock.FormatDuration((shown - expected).Duration())}"
            : null;

    /// <summary>Reads the time that the clock is compared with, unless that was done. It writes nothing.</summary>
    public async Task Begin(CancellationToken ct)
    {
        // A restored copy holds its schedule too, but runs on the real clock.
        var playsThePast = demo is { Released.IsCompleted: false } && !database.Restored.OnlyReads;
        if (hold.HasBegun || clock is ISimulatedClock { IsSimulated: true } || playsThePast)
            return;
        if (await StoredTime.Read(database, ct) is { } stored)
        {
            (confirmations, holdIsRecorded) = (stored.Confirmations, stored.HeldBy == node.Name);
            hold.Expect(stored.At);
            return;
        }
        var now = clock.GetUtcNow();
        var records = await database.Rows("SELECT at FROM platform_audit ORDER BY position DESC LIMIT 1", row => row.Instant(0), ct);
        hold.Expect(records is [var last] && (last > now || now - last > MaxAfterLastRecord) ? last : now);
    }

    /// <summary>Checks the clock once. Whatever cannot be written now is written at a later check.</summary>
    public async Task CheckHold(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            await Begin(ct);
            if (!hold.HasBegun)
                return;
            var time = hold.AdvanceTrustedTime();
            if (storedAt is not { } last || clock.GetElapsedTime(last) >= StoreEvery)
            {
                storedAt = clock.GetTimestamp();
                await StoredTime.Advance(database, time, confirmations, ct);
            }
            else if (!hold.IsHeld && !holdIsRecorded)
                return;
            if (await StoredTime.Read(database, ct) is { } stored)
                await SyncWithStored(stored, ct);
        }
        finally
        {
            mutex.Release();
        }
    }

    private async Task SyncWithStored(StoredTime stored, CancellationToken ct)
    {
        var confirmed = stored.Confirmations != confirmations;
        if (confirmed)
        {
            confirmations = stored.Confirmations;
            hold.Expect(stored.At);
        }
        var notice = Notice;
        if (notice is not null && notice != stored.Notice && (stored.HeldBy ?? node.Name) == node.Name)
            await StoredTime.Announce(database, node.Name, notice, ct);
        if (notice is null && stored.HeldBy == node.Name)
            await StoredTime.Withdraw(database, node.Name, ct);
        if (holdIsRecorded == (notice is not null))
            return;

        if (notice is not null)
        {
            LogHold(log, notice);
            await Record(held: true, "服务器日期待确认，暂停办理和定时任务", notice, ct);
        }
        else
        {
            await Record(held: false, $"服务器 {node.Name} 恢复办理和定时任务", confirmed ? "日期已确认" : "时钟已校正", ct);
            jobs.RequestSkipped();
        }
        holdIsRecorded = notice is not null;
        live.Raise("clock");
    }

    private async Task Record(bool held, string title, string reason, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        foreach (var listener in scope.ServiceProvider.GetServices<IClockHoldListener>())
            await listener.OnHoldChanged(held, ct);
        var audit = new AuditRecord(held ? "clock.hold" : "clock.release", ClockJumps.Subject, ClockJumps.Subject, title) { Reason = reason };
        await scope.ServiceProvider.GetRequiredService<AuditTrail>().Record(audit, ct);
    }

    private static string FormatTime(DateTimeOffset time) =>
        FormattableString.Invariant($"{BeijingTime.InChinese(BeijingTime.DayOf(time))}{BeijingTime.ClockOf(time):HH:mm}");

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await CheckHold(stoppingToken);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailure(log, fault);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Jobs and numbering wait until the date is confirmed or the clock is put right: {Notice}")]
    private static partial void LogHold(ILogger log, string notice);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The clock could not be compared with the stored time; it is tried again.")]
    private static partial void LogFailure(ILogger log, Exception fault);
}
