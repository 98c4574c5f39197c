using System.Diagnostics;
using System.Globalization;
using Qingjian.SystemTests.Running;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R13 under Patroni: the primary dies again and again, in different ways, and nobody gives a command. <c>QINGJIAN_KILLS</c> says how often,
/// and <c>QINGJIAN_RATE</c> under how many packets a second. In the end the standbys are lost, one after the other.</summary>
[Trait("run", "long")]
public sealed class AutomaticFailOverTests(ITestOutputHelper output)
{
    private const string Metric = "qingjian_standbys_synchronous";
    private const string Timeline = "CASE WHEN NOT pg_is_in_recovery() THEN left(pg_walfile_name(pg_current_wal_lsn()), 8) END";

    private sealed record Death(string Name, Func<int, Task> Strike, Func<int, Task>? Return = null);

    [LongFact]
    public async Task Loggers_are_answered_again_without_a_command_and_nothing_answered_is_lost_or_doubled()
    {
        await using var three = await PatroniServers.Prepare();
        await three.Says(0, "已建好", "first");
        await three.BootAll();
        await using var cluster = new BusyCluster(three, Setting("QINGJIAN_RATE", 2000));
        await cluster.Start();
        var deaths = Deaths(three, cluster);
        for (var round = 0; round < Setting("QINGJIAN_KILLS", 10); round++)
        {
            var (primary, death) = (await three.Whole(), deaths[round % deaths.Length]);
            var timeline = await three.Ask(primary, $"SELECT {Timeline}");
            await cluster.GoesOn($"before kill {round + 1}");
            await Task.Delay(new Random(round).Next(5000));
            await Measure(cluster, $"kill {round + 1}, {death.Name}", async () =>
            {
                await death.Strike(primary);
                await Patience.Until(() => Promoted(three, death.Return is null ? null : primary, timeline), "another primary", () => three.Logs);
            });
            await (death.Return?.Invoke(primary) ?? Task.CompletedTask);
        }
        await LoseTheStandbys(three, cluster);
        output.WriteLine(await cluster.HasAllOnce());
    }

    private static Death[] Deaths(PatroniServers three, BusyCluster cluster)
    {
        return
        [
            new("the machine dies, with a gateway", at => Task.WhenAll(three.Kill(at), cluster.Kill(0)), at => Task.WhenAll(Boot(at), cluster.Restart(0))),
            new("the machine freezes and wakes", three.Freeze, three.Thaw),
            new("PostgreSQL crashes", at => three.SignalPostgres("KILL", at)),
            new("the machine dies and returns with an empty disk", three.Lose, Boot),
            new("PostgreSQL freezes and wakes", at => three.SignalPostgres("STOP", at), at => three.SignalPostgres("CONT", at)),
            new("Patroni crashes", at => Task.Run(() => three.KillPatroni(at))),
        ];

        Task Boot(int machine) => Task.Run(() => three.Boot(machine));
    }

    // A server that has only crashed may be promoted again itself.
    private static async Task<bool> Promoted(PatroniServers three, int? away, object? timeline)
    {
        await Task.Delay(500);
        for (var machine = 0; machine < 3; machine++)
            if (machine != away && await three.Holds(machine, $"{Timeline} > '{timeline}'"))
                return true;
        return false;
    }

    private async Task Measure(BusyCluster cluster, string what, Func<Task> loss)
    {
        var since = Stopwatch.GetTimestamp();
        await loss();
        await cluster.AnswersAll();
        output.WriteLine($"{what}: every logger answered again after {Stopwatch.GetElapsedTime(since).TotalSeconds:0.0} s");
        await cluster.GoesOn($"after {what}");
    }

    private async Task LoseTheStandbys(PatroniServers three, BusyCluster cluster)
    {
        var (primary, synchronous) = (await three.Whole(), await three.Synchronous());
        var last = 3 - primary - synchronous;
        await Measure(cluster, "a standby freezes", () => three.SignalPostgres("STOP", synchronous));
        await three.SignalPostgres("STOP", last);
        await Patience.Until(async () => await Banner(cluster.Web) == 503 && await Standbys(cluster.Web) == 0, "the warning", () => three.Logs);
        var answered = cluster.Answered;
        // Longer than a gateway waits for a commit, and than a logger waits before it sends again.
        await Task.Delay(TimeSpan.FromSeconds(12));
        cluster.Answered.ShouldBe(answered, "answered while no standby had it");
        await Task.WhenAll(three.SignalPostgres("CONT", synchronous), three.SignalPostgres("CONT", last));
        await Patience.Until(async () => await Banner(cluster.Web) == 200 && await Standbys(cluster.Web) == 2, "the end of the warning", () => three.Logs);
        await three.Whole();
    }

    private static async Task<double> Standbys(HostProcess web) =>
        (await web.Metrics()).Where(each => each.Key.StartsWith(Metric, StringComparison.Ordinal)).Select(each => each.Value).FirstOrDefault(-1);

    private static async Task<int> Banner(HostProcess web)
    {
        using var anyone = new HttpClient();
        using var answer = await anyone.GetAsync($"http://127.0.0.1:{web.HttpPort}/health/standby");
        return (int)answer.StatusCode;
    }

    private static int Setting(string name, int otherwise) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } given ? int.Parse(given, CultureInfo.InvariantCulture) : otherwise;
}
