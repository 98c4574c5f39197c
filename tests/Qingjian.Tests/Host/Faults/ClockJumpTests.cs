using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

/// <summary>R9, P16, T20: the clock of the machine is set forward and back while a case runs and a logger sends.</summary>
public abstract class ClockJumpTests(HostFixture host)
{
    // From ten minutes into a month: the first step of an hour goes back over midnight and into the month before.
    private static readonly int[] Seconds = [1, -1, -3600, 3600, 86_400, -86_400, -86_400, 86_400];

    // No time passes but by the jumps.
    private sealed class Still(TimeProvider clock) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

        public override long GetTimestamp() => 0;
    }

    [Fact]
    public async Task Deadlines_stay_packets_keep_their_order_and_each_jump_is_in_the_trail()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150000);
        await story.ReviewAndNotify();
        var scene = await SupervisionScene.Kiln(host);
        using var administrator = await host.As(Role.SystemAdministrator);
        host.Clock.SetBeijing(2026, 12, 1, 0, 10);
        var deadlines = await Deadlines(story);
        deadlines.ShouldNotBeEmpty();
        using var watch = ActivatorUtilities.CreateInstance<ClockJumps>(host.Services, new Still(host.Clock));

        var (jobs, noticed) = (host.Services.GetRequiredService<Jobs>(), 0);
        List<string> sent = [];
        foreach (var seconds in Seconds)
        {
            host.Clock.Advance(TimeSpan.FromSeconds(seconds));
            await watch.CheckForJump(default);
            // A jump starts every job in the background. The story goes on when they are through.
            noticed += Math.Abs(seconds) > 1 ? 1 : 0;
            await Feed.Until(() => Task.FromResult(jobs.Runs.TrueForAll(run => run.Runs >= noticed)), "the jobs after a jump");
            sent.Add(Feed.Dust(scene.Mn, BeijingTime.ClockOf(host.Clock.GetUtcNow()).AddMinutes(-1 - sent.Count)));
            // The third once more, which came while the clock stood in the month before: it is known again.
            using (var logger = host.Logger())
                logger.Deliver(sent.Where((_, n) => n == sent.Count - 1 || n == 2 && seconds > 0));
            await scene.Run<SealPackets>();
            await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
            (await Deadlines(story)).ShouldBe(deadlines, $"after {seconds} s");
        }

        var stored = await host.Stored(scene.Mn);
        stored.Select(packet => packet.Frame).ShouldBe(sent);
        stored.Select(packet => packet.Id.Value).ShouldBe(stored.Select(packet => packet.Id.Value).Distinct().Order());
        (await Tampering.EveryColumn.Faults(host)).ShouldBeEmpty();
        var jumps = await host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Audit.Where(row => row.Kind == "clock.jump").OrderBy(row => row.Position).ToListAsync()
        );
        jumps
            .Select(row => row.Title.Split("时钟被")[1])
            .ShouldBe(["拨慢了60分钟", "拨快了60分钟", "拨快了24小时", "拨慢了24小时", "拨慢了24小时", "拨快了24小时"]);
        jumps[0].Reason.ShouldBe("从 2026-12-01 00:10:00 跳到 2026-11-30 23:10:00");
        (await administrator.GetStringAsync("/api/inbox?box=todo")).ShouldContain("clock-jump");
        host.Clock.Advance(TimeSpan.FromDays(2));
        (await administrator.GetStringAsync("/api/inbox?box=todo")).ShouldNotContain("clock-jump");
    }

    private static async Task<List<string>> Deadlines(CaseStory story) =>
        [
            .. (await story.Officer.GetFromJsonAsync<JsonNode>("/api/clocks"))!["items"]!
                .AsArray()
                .Select(row => $"{row!["name"]} {row["clock"]!["dueOn"]!.GetValue<string>()} {row["clock"]!["dueAt"]}"),
        ];
}

[Trait("run", "full")]
public sealed class ClockJumpsOnSqlite(SqliteHost host) : ClockJumpTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ClockJumpsOnPostgres(PostgresHost host) : ClockJumpTests(host), IClassFixture<PostgresHost>;
