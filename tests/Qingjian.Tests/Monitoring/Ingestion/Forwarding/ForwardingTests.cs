using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Forwarding;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Health;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Forwarding;

/// <summary>Packets on their way to upper platforms that behave and misbehave, all at once.</summary>
[Drives(typeof(SetUpRelay), typeof(ChangeRelay), typeof(ResendSpan), typeof(StopResending))]
public abstract class ForwardingTests(HostFixture host)
{
    private int sent;

    [Fact]
    public async Task Each_platform_gets_its_packets_unchanged_and_in_order_whatever_the_others_do()
    {
        using var engineer = await host.Engineer();
        var (a, b) = ((await host.NewMonitor(engineer)).Mn, (await host.NewMonitor(engineer)).Mn);
        using var second = new GatewayBench();
        second.Clock.Set(host.Clock.GetUtcNow());
        second.Stations.Set(GatewayBench.StationOf(a));
        using var down = new UpperPlatform();
        using var silent = new UpperPlatform { Answers = _ => false }.Open();
        using var picky = new UpperPlatform { Greeting = GatewayBench.Frame($"QN=20261118100000000;ST=31;CN=1011;PW=123456;MN={a};Flag=5;CP=&&&&") }.Open();
        List<string> ofA = [Packet(a), Packet(a), Packet(a, flag: 4), Packet(a), Packet(a, 2061)],
            ofB = [Packet(b), Packet(b)];
        picky.Answers = frame => frame != ofA[1];
        var toSecond = await SetUp(engineer, Terms(second.Service.Port) with { Only = [a.ToLowerInvariant()], Commands = [2011] });
        var toDown = await SetUp(engineer, Terms(down.Port) with { PerMonitor = true });
        var (toSilent, toPicky) = (await SetUp(engineer, Terms(silent.Port)), await SetUp(engineer, Terms(picky.Port)));

        using (var logger = host.Logger())
            foreach (var frame in ofA.Concat(ofB))
            {
                logger.Send(frame == ofB[^1] ? frame.TrimEnd() : frame);
                if (frame.Contains("Flag=5", StringComparison.Ordinal))
                    logger.Answer().ShouldNotBeNull().ShouldContain("CN=9014");
            }

        // A second gateway of ours stores the chosen monitor and command.
        await Until(engineer, toSecond, "flowing", sent: 4);
        await Until(() => Task.FromResult(Stored(second.Raw).Count == 4));
        Stored(second.Raw).ShouldBe(ofA[..4]);

        // One packet is never answered: it is given up by name, and the rest goes on. The command from above is only noted.
        var queue = await Until(engineer, toPicky, "flowing", sent: 6);
        picky.Of(a).ShouldBe(ofA);
        picky.Of(b).ShouldBe(ofB);
        picky.Heard.Count(each => each.Frame == ofA[1]).ShouldBeGreaterThan(1);
        queue.GetProperty("figures").GetProperty("givenUp").GetInt32().ShouldBe(1);
        queue.Each("faults", "words").ShouldContain(words => words.StartsWith($"已放弃 {a}", StringComparison.Ordinal));
        queue.Each("faults", "words").ShouldContain(words => words.Contains("CN=1011，未执行", StringComparison.Ordinal));

        // What waits is counted, told and kept beyond its time.
        await Until(engineer, toDown, "unreachable", sent: 0, waiting: 7);
        (await Until(engineer, toSilent, "silent", sent: 0, waiting: 7)).Each("held", "mn").ShouldBe([a, b]);
        (await host.InScope(all => all.GetServices<IHealthSource>().OfType<RelayHealth>().Single().CheckHealth(default)))[0]
            .State.ShouldBe(HealthLevel.Doubtful);
        var (awaited, later) = (host.Services.GetRequiredService<AwaitedPackets>(), host.Clock.GetUtcNow().AddYears(1));
        (await awaited.LimitDropTime(later, default)).ShouldBe(host.Clock.GetUtcNow());

        // A pump that begins anew finds its queue in the store.
        foreach (var relay in new[] { toDown, toSilent })
            await engineer.Take(relay, "pause", new { reason = "对方检修" }).Done();
        silent.Answers = _ => true;
        down.Open();
        foreach (var relay in new[] { toDown, toSilent })
            await engineer.Take(relay, "resume").Done();
        await Until(engineer, toDown, "flowing", sent: 7);
        await Until(engineer, toSilent, "flowing", sent: 7);
        down.Of(a).ShouldBe(ofA);
        down.Of(b).ShouldBe(ofB);
        down.Heard.GroupBy(each => each.Line).ShouldAllBe(line => line.Select(each => each.Frame.Contains(a)).Distinct().Count() == 1);
        silent.Of(a).ShouldBe(ofA, ignoreOrder: true);

        // A past span again, under changed terms.
        down.Heard.Clear();
        await engineer.Take(toDown, "change", JsonSerializer.SerializeToNode(Terms(down.Port) with { Except = [a] }, JsonSerializerOptions.Web)).Done();
        var (from, until) = (host.Clock.GetUtcNow().AddHours(-2), host.Clock.GetUtcNow());
        (
            await engineer
                .Take(
                    toDown,
                    "resend",
                    new
                    {
                        from,
                        until,
                        mn = a,
                    }
                )
                .Code()
        ).ShouldBe("relay-mn");
        await engineer.Take(toDown, "resend", new { from, until }).Done();
        await Until(engineer, toDown, "flowing", sent: 9);
        down.Heard.Select(each => each.Frame).Distinct().ShouldBe(ofB);
        await engineer.Take(toDown, "stop-resending").Done();

        (await engineer.GetAsync("/api/relays").Done()).GetProperty("platforms").GetArrayLength().ShouldBe(4);
        foreach (var relay in new[] { toSecond, toDown, toSilent, toPicky })
            await engineer.Take(relay, "end", new { reason = "不再报送" }).Done();
        (await awaited.LimitDropTime(later, default)).ShouldBe(later);
    }

    /// <summary>Nothing here is called: each is refused when it is saved.</summary>
    [Fact]
    public async Task Packets_go_only_where_the_operator_allows_and_never_back_to_us()
    {
        using var engineer = await host.As(Role.MonitoringEngineer, "611002");
        (RelayTerms Terms, string Code)[] wrong =
        [
            (Terms(1) with { Address = "127.0.0.2" }, "relay-network"),
            (Terms(1) with { Address = "localhost" }, "relay-address"),
            (Terms(host.Services.GetRequiredService<GatewayService>().Port), "relay-loop"),
            (Terms(host.Services.GetRequiredService<GatewayService>().Port) with { Address = "::ffff:127.0.0.1" }, "relay-loop"),
            (Terms(1) with { Area = "611026" }, "relay-terms"),
            (Terms(1) with { Commands = [9011] }, "relay-terms"),
            (Terms(1) with { Only = ["NOBODY"] }, "relay-mn"),
        ];
        foreach (var (terms, code) in wrong)
            (await engineer.PostAsJsonAsync("/api/relays", terms).Code()).ShouldBe(code);
    }

    [Fact]
    public void An_answer_of_2005_names_no_monitor_and_has_its_QN_among_the_data()
    {
        var answer = PacketHead.Parse("ST=91;CN=9014;CP=&&QN=20261118090000001;CN=2011&&"u8);
        (answer.IsAnswer, answer.Answers(new(2011, "20261118090000001", "A", true)), answer.Answers(new(2011, "2", "A", true))).ShouldBe((true, true, false));
    }

    [Fact]
    public async Task An_answer_without_MN_never_counts_for_the_packet_of_another_monitor_with_the_same_QN()
    {
        using var old = new UpperPlatform { Of2005 = true, Answers = frame => !frame.Contains("MN=UNKNOWN", StringComparison.Ordinal) }.Open();
        using var cancellation = new CancellationTokenSource();
        var relay = new Relay
        {
            Id = "",
            Division = "",
            Choice = null!,
            AnswerSeconds = 120,
        };
        using var links = new Uplinks(relay, new(IPAddress.Loopback, old.Port), 10, _ => { }, cancellation.Token);

        var unknown = links.Send(Of("UNKNOWN"));
        await Until(() => Task.FromResult(!old.Heard.IsEmpty));
        var known = links.Send(Of("KNOWN"));

        (await Task.WhenAny(unknown, known) == known).ShouldBeTrue();
        (await known).ShouldBe(Delivery.Done);
        await cancellation.CancelAsync();
        (await unknown).ShouldNotBe(Delivery.Done);

        static Outbound Of(string mn)
        {
            var frame = Encoding.ASCII.GetBytes(GatewayBench.Frame($"QN=20261118090000000;ST=31;CN=2011;PW=123456;MN={mn};Flag=5;CP=&&&&"));
            return new(new(default, mn, 0, default, [], frame), PacketHead.Parse(frame));
        }
    }

    private static RelayTerms Terms(int port) => new("省平台", "127.0.0.1", port, [2011, 2061], AnswerSeconds: 1, Resends: 1);

    private static async Task<string> SetUp(HttpClient engineer, RelayTerms terms) =>
        $"/api/relays/{(await engineer.PostAsJsonAsync("/api/relays", terms).Done()).Id()}";

    private string Packet(string mn, int command = 2011, int flag = 5)
    {
        var data = command == 2011 ? $"DataTime=2026111809{++sent:00}00;a34013-Rtd=3.5" : $"DataTime=20261118080000;a34013-Avg={++sent}";
        return GatewayBench.Frame($"QN=2026111809{sent:00}00000;ST=31;CN={command};PW=123456;MN={mn};Flag={flag};CP=&&{data},a34013-Flag=N&&");
    }

    private static List<string> Stored(IRawStore raw)
    {
        var frames = new List<string>();
        for (var after = 0L; raw.Next(after) is { } chunk; after = chunk.Last)
            foreach (var packet in chunk)
                frames.Add(Encoding.UTF8.GetString(packet.Frame));
        return frames;
    }

    private static async Task<JsonElement> Until(HttpClient who, string relay, string line, int sent, int waiting = 0)
    {
        JsonElement queue = default;
        await Until(async () => Stand(queue = await who.GetAsync($"{relay}/queue").Done()) == (line, sent, waiting));
        Stand(queue).ShouldBe((line, sent, waiting), $"{queue}");
        return queue;
    }

    private static (string? Line, int Sent, int Waiting) Stand(JsonElement queue)
    {
        var figures = queue.GetProperty("figures");
        return (figures.GetProperty("line").GetString(), figures.GetProperty("sent").GetInt32(), figures.GetProperty("waiting").GetInt32());
    }

    private static async Task Until(Func<Task<bool>> holds)
    {
        for (var end = Environment.TickCount64 + 60_000; !await holds() && Environment.TickCount64 < end; )
            await Task.Delay(200);
    }
}

public abstract class ForwardingHost(StorageKind kind) : HostFixture(kind)
{
    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Forwarding:Networks", "127.0.0.1")];
}

public sealed class ForwardingSqliteHost() : ForwardingHost(StorageKind.Embedded);

public sealed class ForwardingPostgresHost() : ForwardingHost(StorageKind.Postgres);

[Trait("run", "full")]
public sealed class ForwardingOnSqlite(ForwardingSqliteHost host) : ForwardingTests(host), IClassFixture<ForwardingSqliteHost>;

[Retold]
public sealed class ForwardingOnPostgres(ForwardingPostgresHost host) : ForwardingTests(host), IClassFixture<ForwardingPostgresHost>;
