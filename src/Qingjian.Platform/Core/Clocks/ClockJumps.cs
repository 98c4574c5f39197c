using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Core.Clocks;

/// <summary>Notices that the clock of this machine was set, by comparing it with the monotonic timer, and writes that into the audit log. All recurring jobs
/// run then, because different work is due by the new time.</summary>
internal sealed partial class ClockJumps(
    TimeProvider clock,
    Jobs jobs,
    Node node,
    IServiceScopeFactory scopes,
    ILogger<ClockJumps> log,
    ScheduleHold? hold = null
) : BackgroundService
{
    /// <summary>Type and id of the object of these records.</summary>
    public const string Subject = "clock";

    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);
    private readonly Queue<AuditRecord> pendingRecords = [];
    private (DateTimeOffset Time, long Timer) last = (clock.GetUtcNow(), clock.GetTimestamp());

    /// <summary>Checks the clock once. A jump that cannot be recorded now is recorded at a later check.</summary>
    public async Task CheckForJump(CancellationToken ct)
    {
        var (timer, now) = (clock.GetTimestamp(), clock.GetUtcNow());
        // A program that was held up between the two readings would see a jump.
        if (clock.GetElapsedTime(timer) > Every)
            return;
        var expected = last.Time + clock.GetElapsedTime(last.Timer, timer);
        last = (now, timer);
        if ((now - expected).Duration() > Tolerance)
        {
            var title = $"服务器 {node.Name} 的时钟被{(now > expected ? "拨快" : "拨慢")}了{MachineClock.FormatDuration((now - expected).Duration())}";
            pendingRecords.Enqueue(new AuditRecord("clock.jump", Subject, Subject, title) { Reason = $"从 {FormatTime(expected)} 跳到 {FormatTime(now)}" });
            LogJump(log, expected, now);
            jobs.RequestAll(jobs.Kinds);
        }
        for (; pendingRecords.TryPeek(out var audit); pendingRecords.Dequeue())
        {
            await using var scope = scopes.AsSystem();
            await scope.ServiceProvider.GetRequiredService<AuditTrail>().Record(audit, ct);
        }
    }

    private static string FormatTime(DateTimeOffset time) => FormattableString.Invariant($"{time.ToOffset(BeijingTime.Offset):yyyy-MM-dd HH:mm:ss}");

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (hold is not null)
        {
            await hold.Released.WaitAsync(stoppingToken);
            last = (clock.GetUtcNow(), clock.GetTimestamp());
        }
        using var ticker = new PeriodicTimer(Every, clock);
        while (await ticker.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await CheckForJump(stoppingToken);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailure(log, fault);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The clock of this machine jumped from {From:O} to {To:O}.")]
    private static partial void LogJump(ILogger log, DateTimeOffset from, DateTimeOffset to);

    [LoggerMessage(Level = LogLevel.Error, Message = "A jump of the clock could not be recorded; it is tried again.")]
    private static partial void LogFailure(ILogger log, Exception fault);
}
