using System.Diagnostics;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>P17, R13 with <c>qingjian-db</c>: the primary and a gateway die at once. What was answered is stored, once, as it was sent.
/// The long form does it ten times under 2,000 packets a second, with a worker and a web program of their own, and in a run apart
/// twice with a primary that falls silent and wakes again.</summary>
[Trait("run", "full")]
public sealed class FailOverTests(ITestOutputHelper output)
{
    [Fact]
    public Task Nothing_answered_is_lost_or_doubled_when_the_primary_and_a_gateway_die() => Survive(Campaign.Size(1, 10), silent: false);

    [LongFact]
    [Trait("run", "long")]
    public Task Nothing_answered_is_lost_or_doubled_when_the_primary_falls_silent() => Survive(2, silent: true);

    private async Task Survive(int rounds, bool silent)
    {
        await using var three = await ThreeServers.Start();
        await using var cluster = new BusyCluster(three, Campaign.Size(50, 2000), apart: Campaign.IsLong);
        await cluster.Start();
        for (var round = 0; round < rounds; round++)
            await Lose(three, cluster, round, silent, last: round == rounds - 1);
        output.WriteLine(await cluster.HasAllOnce());
    }

    private async Task Lose(ThreeServers three, BusyCluster cluster, int round, bool silent, bool last)
    {
        var primary = await three.Whole();
        await cluster.GoesOn($"before kill {round + 1}");
        await Task.Delay(new Random(round).Next(Campaign.Size(500, 5000)));
        var (since, cut) = (Stopwatch.GetTimestamp(), cluster.CutUnanswered);
        await Task.WhenAll(silent ? three.Freeze(primary) : three.Kill(primary), cluster.Kill(round % 2));
        var promoted = await three.Run("promote");
        promoted.Code.ShouldBe(0, promoted.Said);
        var promotion = Stopwatch.GetElapsedTime(since);
        await cluster.AnswersAll();
        output.WriteLine(
            $"{(silent ? "silence" : "kill")} {round + 1}: promoted after {promotion.TotalSeconds:0.0} s, "
                + $"all answered after {Stopwatch.GetElapsedTime(since).TotalSeconds:0.0} s, {cluster.CutUnanswered - cut} packets cut off unanswered"
        );
        await cluster.GoesOn($"after kill {round + 1}");
        if (last)
            return;
        if (silent)
            await three.Thaw(primary);
        else
            three.Boot(primary);
        await cluster.Restart(round % 2);
    }
}
