using System.Diagnostics;
using Qingjian.SystemTests.Loggers;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R1, R11: kill -9 and SIGTERM in the middle of ingest. What was answered is stored, once, as it was sent.</summary>
[Trait("run", "full")]
public sealed class KillDuringIngestTests(ITestOutputHelper output)
{
    private const int Loggers = 8;

    // Each campaign has an installation of its own; a start keeps one core busy, so on a quiet machine two take no longer than one.
    private static readonly int Campaigns = Campaign.Size(1, 2),
        Kills = Campaign.Size(3, 100);

    [Fact]
    public async Task Nothing_answered_is_lost_or_doubled_by_kills()
    {
        var hits = await Task.WhenAll(Enumerable.Range(1, Campaigns).Select(seed => Task.Run(() => Interrupt(seed, Kills, host => host.Kill()))));
        hits.Sum().ShouldBeGreaterThanOrEqualTo(Campaigns * Kills / 2, "kills that found a packet sent and not yet answered");
    }

    [Fact]
    [Trait("run", "long")]
    public Task Nothing_answered_is_lost_or_doubled_by_orderly_stops() => Interrupt(seed: 3, Campaign.Size(1, 50), async host =>
        {
            await host.Ready();
            var since = Stopwatch.GetTimestamp();
            (await host.Stop()).ShouldBe(0, host.Said);
            output.WriteLine($"ended {Stopwatch.GetElapsedTime(since).TotalSeconds:0.0} s after SIGTERM");
        });

    private async Task<int> Interrupt(int seed, int times, Func<HostProcess, Task> end)
    {
        using var folder = await DemoFolder.Make();
        var port = Ports.Free();
        using var cancellation = new CancellationTokenSource();
        var (hits, starts) = (0, new List<double>());
        var loggers = Checkout.Plants.Take(Loggers).Select((plant, place) => new ResendingLogger(plant, port, place, Loggers, window: 4)).ToList();
        var running = loggers.ConvertAll(logger => Task.Run(() => logger.Run(cancellation.Token)));
        try
        {
            var random = new Random(seed);
            for (var kill = 1; kill <= times; kill++)
            {
                await using var host = HostProcess.Start(folder.Path, port);
                var (before, begun) = (loggers.ConvertAll(logger => logger.Answered), Stopwatch.GetTimestamp());
                await Patience.Until(
                    () => !loggers.Where((logger, n) => logger.Answered < before[n] + 5).Any(),
                    $"answers before kill {kill}",
                    () => host.Said
                );
                starts.Add(Stopwatch.GetElapsedTime(begun).TotalSeconds);
                await Task.Delay(random.Next(400));
                var (cuts, unanswered) = (loggers.ConvertAll(logger => logger.Cuts), loggers.Sum(logger => logger.CutUnanswered));
                await end(host);
                await Patience.Until(() => !loggers.Where((logger, n) => logger.Cuts == cuts[n]).Any(), "all loggers noticed the kill");
                if (loggers.Sum(logger => logger.CutUnanswered) > unanswered)
                    hits++;
            }

            await using var last = HostProcess.Start(folder.Path, port);
            loggers.ForEach(logger => logger.Draining = true);
            await Patience.Until(() => loggers.Sum(logger => logger.Waiting) == 0, "every packet answered in the end", () => last.Said);
            await last.Ready();
            (await last.Stop()).ShouldBe(0, last.Said);
        }
        finally
        {
            await cancellation.CancelAsync();
            await Task.WhenAll(running);
        }
        loggers.Sum(logger => logger.Strange).ShouldBe(0, "answers to packets never sent");
        output.WriteLine($"{times} ends, {hits} with an unanswered packet, {loggers.Sum(logger => logger.Answered)} answers");
        output.WriteLine($"from the start until all were answered: {starts.Min():0.0} to {starts.Max():0.0} s");
        loggers.Sum(logger => logger.Answered).ShouldBeGreaterThan(times * Loggers * 5);
        loggers.ShouldBeStoredOnceIn(folder.Path);
        return hits;
    }
}
