using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Qingjian.SystemTests.Loggers;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>R4, P6: the disk fills up, or refuses every write, while loggers send and people read. Nothing is answered that is not stored, the program says
/// so, and it goes on by itself.</summary>
[Trait("run", "long")]
public sealed class DiskFullTests(ITestOutputHelper output)
{
    // A write beyond the limit of the size of files fails with a signal too, which a failing disk does not send.
    private static readonly string[] DeafToTheLimit = ["sh", "-c", "trap '' XFSZ; \"$@\"; exit $?", "sh"];

    /// <param name="Refusal">The status with which an action is answered during the trouble.</param>
    private sealed record Trouble(string Name, Action Begin, Action End, HttpStatusCode Refusal);

    [Fact]
    public async Task Without_a_disk_nothing_is_answered_pages_are_read_and_all_comes_back_by_itself()
    {
        using var disk = new SmallDisk();
        using var folder = await DemoFolder.Make(disk.Path);
        await using var host = HostProcess.Start(folder.Path, Ports.Free(), below: DeafToTheLimit);
        await host.Ready();
        List<Trouble> troubles = [new("failing disk", () => LimitFiles(host, "0"), () => LimitFiles(host, "unlimited"), HttpStatusCode.ServiceUnavailable)];
        if (disk.IsMounted)
            troubles.Add(new("full disk", disk.Fill, disk.Free, HttpStatusCode.InsufficientStorage));
        else
            output.WriteLine("Mounting is forbidden here: no full disk, only one that refuses writes.");

        using var cancellation = new CancellationTokenSource();
        var loggers = Checkout.Plants.Take(8).Select(plant => new ResendingLogger(plant, host.GatewayPort, 0, 1, window: 4) { PerSecond = 10 }).ToList();
        var running = loggers.ConvertAll(logger => Task.Run(() => logger.Run(cancellation.Token)));
        try
        {
            await AllGoOn(host, loggers);
            for (var round = 0; round < Campaign.Size(1, 10); round++)
                foreach (var trouble in troubles)
                    await LiveThrough(trouble, host, folder.Path, loggers);
            loggers.ForEach(logger => logger.Draining = true);
            await Patience.Until(() => loggers.Sum(logger => logger.Waiting) == 0, "every packet answered in the end", () => host.Said);
        }
        finally
        {
            await cancellation.CancelAsync();
            await Task.WhenAll(running);
        }
        using (var engineer = await Desk.Of("jiankong", host))
            await Patience.Until(async () => (long)(await engineer.Get("/api/gateway"))["backlog"]! == 0, "readings of all packets", () => host.Said);
        (await host.Stop()).ShouldBe(0, host.Said);
        output.WriteLine($"{loggers.Sum(logger => logger.Answered)} answers");
        loggers.ShouldBeStoredOnceIn(folder.Path);
        var check = await Errand.Run(folder.Path, 0, command: ["check"]);
        check.Code.ShouldBe(0, check.Said);
    }

    private async Task LiveThrough(Trouble trouble, HostProcess host, string folder, List<ResendingLogger> loggers)
    {
        using var anyone = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{host.HttpPort}") };
        anyone.DefaultRequestHeaders.Add("X-Requested-With", "qingjian");
        using var engineer = await Desk.Of("jiankong", host);
        using var administrator = await Desk.Of("xitong", host);
        var monitor = (await engineer.Get($"/api/links?q={Checkout.Plants[0].Mn}"))["items"]![0]!["id"];
        LeaveNoSlack(folder);

        var since = Stopwatch.GetTimestamp();
        // Room that the program frees meanwhile is taken too.
        Task Lasting(Func<Task<bool>> until, string what) =>
            Patience.Until(
                () =>
                {
                    trouble.Begin();
                    return until();
                },
                $"{trouble.Name}: {what}",
                () => host.Said
            );
        await Lasting(async () => await Health(anyone) == "unhealthy", "health says so");
        var said = Stopwatch.GetElapsedTime(since);
        await Lasting(() => Task.FromResult(loggers.TrueForAll(logger => logger.Waiting == 4)), "no logger is answered");

        string[] pages = ["overview", "orders", "sources", "links", "quarantine", $"packets?monitor={monitor}", "readings/latest", "inbox?box=todo"];
        foreach (var page in pages.Append($"readings/series?kind=realtime&monitor={monitor}&from={Day(-8)}&to={Day(-5)}"))
            await engineer.Get($"/api/{page}");
        await Lasting(
            async () =>
                (await administrator.Get("/api/system-health"))["programs"]![0]!["parts"]!.AsArray().Any(part => $"{part!["figure"]}" == "不能保存报文"),
            "the administrator reads it"
        );
        var refusal = HttpStatusCode.OK;
        await Lasting(
            async () =>
            {
                using var answer = await anyone.PostAsJsonAsync("/api/session", new { name = "zhifa1", password = Desk.DemoPassword });
                return (refusal = answer.StatusCode) != HttpStatusCode.OK;
            },
            "an act is refused"
        );
        refusal.ShouldBe(trouble.Refusal, host.Said);

        trouble.End();
        since = Stopwatch.GetTimestamp();
        await AllGoOn(host, loggers);
        output.WriteLine($"{trouble.Name}: said after {said.TotalSeconds:0.0} s, all answered {Stopwatch.GetElapsedTime(since).TotalSeconds:0.0} s after it");
        await Patience.Until(async () => await Health(anyone) == "healthy", "health is back", () => host.Said);
    }

    // The next request of each session tries to record that the session was seen, and the next write of business data needs new disk space.
    private static void LeaveNoSlack(string folder)
    {
        using var installation = new SqliteConnection($"Data Source={Path.Combine(folder, "house.db")};Pooling=False");
        installation.Open();
        using var age = new SqliteCommand("UPDATE registry_session SET seen_at = seen_at - 120000; PRAGMA wal_checkpoint(TRUNCATE)", installation);
        age.ExecuteNonQuery();
    }

    private static string Day(int fromToday) => FormattableString.Invariant($"{TimeProvider.System.GetUtcNow().AddDays(fromToday):yyyy-MM-dd}T00:00:00Z");

    private static void LimitFiles(HostProcess host, string bytes) => SmallDisk.Run("prlimit", $"--pid={host.Pid}", $"--fsize={bytes}:").ShouldBeTrue();

    private static async Task<string> Health(HttpClient anyone)
    {
        using var answer = await anyone.GetAsync("/health/ready");
        return (await answer.Content.ReadFromJsonAsync<JsonNode>())!["status"]!.ToString();
    }

    private static Task AllGoOn(HostProcess host, List<ResendingLogger> loggers)
    {
        var due = loggers.ConvertAll(logger => logger.Answered + logger.Waiting);
        return Patience.Until(() => loggers.Zip(due).All(each => each.First.Answered > each.Second), "all loggers are answered", () => host.Said);
    }
}
