using Qingjian.SystemTests.Loggers;
using Qingjian.SystemTests.Running;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary>Measures that need the machine to themselves: they run after all others, one by one.</summary>
[CollectionDefinition(nameof(Alone), DisableParallelization = true)]
public sealed class Alone;

/// <summary>A thousand hostile connections, ten thousand in the long form, beside a normal logger that keeps its answers.</summary>
[Collection(nameof(Alone))]
[Trait("run", "long")]
public sealed class HostileClientsTests(ITestOutputHelper output)
{
    private static readonly int Connections = Campaign.Size(1_000, 10_000);

    // The same limits as always, only sooner, so that the test need not wait a minute for them.
    private static readonly string[] Sooner = ["--Gateway:FirstFrameWithin=00:00:10", "--Gateway:FrameWithin=00:00:03"];

    [Fact]
    public async Task A_normal_logger_keeps_its_answers_among_a_thousand_hostile_connections()
    {
        using var folder = await DemoFolder.Make();
        await using var host = HostProcess.Start(folder.Path, Ports.Free(), Sooner);
        await host.Ready();
        using var cancellation = new CancellationTokenSource();
        var normal = new WatchedLogger(Checkout.Plants[0], host.GatewayPort);
        var running = normal.Run(cancellation.Token);
        await Patience.Until(() => normal.Waits.Count >= 20, "the normal logger is answered", () => host.Said);
        var (sockets, memory, max) = (host.Sockets(), host.ResidentBytes(), 0);

        var kinds = Enum.GetValues<HostileClient.Kind>();
        var hostile = Enumerable
            .Range(0, Connections)
            .Select(n => (Kind: kinds[n % kinds.Length], Client: new HostileClient(kinds[n % kinds.Length], Checkout.Plants[1 + n % 30], n)))
            .ToList();
        var attacks = hostile.ConvertAll(each => Task.Run(() => each.Client.Run(host.GatewayPort, cancellation.Token)));
        var peak = memory;
        try
        {
            var before = normal.Waits.Count;
            await Patience.Until(
                () =>
                {
                    running.Exception.ShouldBeNull();
                    (max, peak) = (Math.Max(max, host.Sockets()), Math.Max(peak, host.ResidentBytes()));
                    return normal.Waits.Count >= before + 100
                        && hostile.TrueForAll(each => each.Client.Cut || !HostileClient.WithoutPacket.Contains(each.Kind));
                },
                "the gateway closes every connection that brings no packet",
                () =>
                    string.Join(
                        ", ",
                        hostile.Where(each => !each.Client.Cut).GroupBy(each => each.Kind).Select(left => $"{left.Count()} {left.Key} still open")
                    ) + $"; normal answered {normal.Waits.Count}"
            );
            var waits = normal.Waits.Skip(before).Select(wait => wait.TotalMilliseconds).Order().ToList();
            output.WriteLine(
                $"{waits.Count} answers to the normal logger, p99 {waits[waits.Count * 99 / 100]:0} ms, longest {waits[^1]:0} ms; "
                    + $"{max - sockets} hostile connections at once, {(peak - memory) >> 20} MB more memory"
            );
            max.ShouldBeGreaterThan(sockets + 200, "hostile connections that were open at once");
            hostile.ForEach(each => each.Client.Dispose());
            await Patience.Until(() => host.Sockets() <= sockets, $"open sockets back to {sockets}", () => $"{host.Sockets()} are open.");
            (peak - memory).ShouldBeLessThan(400_000_000, "growth of resident memory, bytes");
        }
        finally
        {
            await cancellation.CancelAsync();
            hostile.ForEach(each => each.Client.Dispose());
            await Task.WhenAll(attacks);
            await running;
        }
        (await host.Stop()).ShouldBe(0, host.Said);
    }
}
