using System.Threading.Channels;
using Microsoft.Extensions.Hosting;

namespace Qingjian.Monitoring.Ingestion.Storage;

/// <summary>Work that keeps a program in step with the others of its cluster. It runs repeatedly, sooner when woken, and continues after any failure.</summary>
/// <param name="enabled">Whether this program runs the loop.</param>
/// <param name="every">The longest pause between two steps.</param>
/// <param name="log">Gets a warning for the first of consecutive failures.</param>
internal abstract class ClusterLoop(bool enabled, TimeSpan every, ILogger log) : BackgroundService
{
    /// <summary>The clock of the database in Unix milliseconds: the one that all programs have in common.</summary>
    public const string NowSql = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint";

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly Channel<bool> wakeSignals = Channel.CreateBounded<bool>(1);

    protected bool IsEnabled => enabled;

    public void Wake() => wakeSignals.Writer.TryWrite(true);

    protected abstract Task Step(CancellationToken ct);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!enabled)
            return;
        await using var timer = new Timer(_ => Wake(), null, TimeSpan.Zero, every);
        var failing = false;
        while (await wakeSignals.Reader.ReadAsync(stoppingToken))
            try
            {
                await Step(stoppingToken);
                failing = false;
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                log.Log(failing ? LogLevel.Debug : LogLevel.Warning, fault, "{Work} failed; it is tried again.", GetType().Name);
                failing = true;
                await Task.Delay(RetryDelay, stoppingToken);
                Wake();
            }
    }
}
