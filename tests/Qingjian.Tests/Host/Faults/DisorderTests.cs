using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Judging.Exceedance;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Tests.Host.Faults;

/// <summary>R10, P2, P7: two like kilns send the same days through the gateway. One sends in order; the other sends a fifth twice, and three in ten at any
/// moment of those days. Readings, earlier values, means, verdicts and orders are the same.</summary>
public abstract class DisorderTests(HostFixture host, ITestOutputHelper output, int days)
{
    private static readonly DateTime End = new(2026, 11, 18);
    private DateTime Begin => End.AddDays(-days);

    [Fact]
    public async Task Repeats_and_any_order_change_nothing()
    {
        host.Services.GetRequiredService<IOptions<GatewayOptions>>().Value.PacketBurst = 1_000_000;
        for (var seed = 1; seed <= Campaign.Size(1, 17); seed++)
        {
            var (one, other) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host));
            var (ordered, mixed) = (Packets(one.Mn, new Random(seed)), Mixed(Packets(other.Mn, new Random(seed)), new Random(1000 + seed)));
            var (first, second) = (await Live(one, ordered), await Live(other, mixed));
            output.WriteLine($"seed {seed}: {mixed.Count} packets against {ordered.Count}, {first.Count} lines compared");
            foreach (var kind in (string[])["reading", "earlier", "means", "verdict", "order"])
                first.Exists(line => line.StartsWith(kind, StringComparison.Ordinal)).ShouldBeTrue(kind);
            string.Join('\n', first.Except(second).Take(5).Concat(second.Except(first).Take(5).Select(line => $"mixed: {line}"))).ShouldBeEmpty($"seed {seed}");
            Counted(second).ShouldBe(Counted(first));
        }

        // An outdated value of a split message may be kept twice: as its part came, and as the whole message was read.
        static int Counted(List<string> lines) => lines.Count(line => !line.StartsWith("earlier", StringComparison.Ordinal));
    }

    // Each minute a momentary value, each ten a mean, each hour a whole or split one; some hours are corrected later. No correction crosses the limit, for
    // an order that was issued stays.
    private List<string> Packets(string mn, Random chance)
    {
        const string others = "a21026-Avg=20,a21026-ZsAvg=20,a21026-Flag=N;a19001-Avg=10,a19001-Flag=N";
        List<string> packets = [];
        for (var at = Begin; at < End; at = at.AddMinutes(1))
        {
            packets.Add(Feed.Packet(mn, 2011, at, at, $"a34013-Rtd={chance.Next(1, 25)},a34013-Flag=N"));
            if (at.Minute % 10 == 0)
                packets.Add(Feed.Packet(mn, 2051, at.AddMinutes(10), at, $"{Dust(chance.Next(1, 25))};{others}"));
            if (at.Minute != 0)
                continue;
            // Only the last two days bring orders, and chance may leave them clean.
            var (dust, split) = (chance.Next(40) == 0 || at == End.AddHours(-12) ? 90 : chance.Next(1, 20), chance.Next(2) == 0);
            for (var (version, versions) = (0, dust < 90 && chance.Next(5) == 0 ? 2 : 1); version < versions; version++)
            {
                var sent = at.AddHours(1 + version);
                if (split)
                    packets.AddRange(Feed.Packet(mn, 2061, sent, at, Dust(dust + version), 1), Feed.Packet(mn, 2061, sent.AddMilliseconds(1), at, others, 2));
                else
                    packets.Add(Feed.Packet(mn, 2061, sent, at, $"{Dust(dust + version)};{others}"));
            }
        }
        return packets;

        static string Dust(int value) => $"a34013-Avg={value},a34013-ZsAvg={value},a34013-Flag=N";
    }

    private static List<string> Mixed(List<string> packets, Random chance) =>
        [
            .. packets
                .Select((packet, place) => (Packet: packet, Place: chance.Next(10) < 3 ? chance.Next(packets.Count) : place))
                .Concat(packets.Where(_ => chance.Next(5) == 0).Select(packet => (Packet: packet, Place: chance.Next(packets.Count))))
                .OrderBy(each => each.Place)
                .Select(each => each.Packet),
        ];

    private async Task<List<string>> Live(SupervisionScene scene, List<string> packets)
    {
        using (var logger = host.Logger())
            logger.Deliver(packets);
        var stored = await host.Stored(scene.Mn);
        (stored.Count, packets.Except(stored.Select(packet => packet.Frame)).Count()).ShouldBe((packets.Distinct().Count(), 0), "stored, and lost");
        await scene.Judge();

        var said = Readings(scene.Mn).ToList();
        using var engineer = await host.As(Role.MonitoringEngineer, "611002");
        for (var day = DateOnly.FromDateTime(Begin); day < DateOnly.FromDateTime(End); day = day.AddDays(1))
        {
            var span = FormattableString.Invariant($"from={day:O}T00:00:00%2B08:00&to={day.AddDays(1):O}T00:00:00%2B08:00");
            var means = await engineer.GetFromJsonAsync<JsonNode>($"/api/means?outlet={scene.OutletId}&kind=hour&{span}");
            said.AddRange(
                means!["factors"]!
                    .AsArray()
                    .SelectMany(factor => factor!["points"]!.AsArray().Select(point => $"means {factor["code"]} {point!.ToJsonString()}"))
            );
            said.AddRange((await DayStory.Said(scene, day)).Where(line => !line.StartsWith("Day", StringComparison.Ordinal)).Select(line => $"verdict {line}"));
        }
        using var officer = await scene.Officer();
        var orders = (await scene.Orders(officer)).GetProperty("items").EnumerateArray();
        string[] fields = ["day", "trigger", "factor", "state", "value", "limit", "dueAt"];
        return [.. said, .. orders.Select(order => $"order {string.Join(' ', fields.Select(field => order.GetProperty(field)))}")];
    }

    private IEnumerable<string> Readings(string mn)
    {
        var store = host.Services.GetRequiredService<IReadingStore>();
        var (from, until) = (new DateTimeOffset(Begin, TimeSpan.Zero).ToUnixTimeSeconds(), new DateTimeOffset(End, TimeSpan.Zero).ToUnixTimeSeconds());
        PeriodKind[] kinds = [PeriodKind.Realtime, PeriodKind.Minute, PeriodKind.Hour];
        return kinds.SelectMany(kind =>
            Lines("reading", store.Read(mn, kind, from, until)).Concat(Lines("earlier", store.ReadAllRevisions(kind, from, until).Where(old => old.Mn == mn)))
        );

        static IEnumerable<string> Lines(string what, IEnumerable<StoredReading> readings) =>
            from reading in readings
            from cell in reading.UnpackCells()
            select string.Create(CultureInfo.InvariantCulture, $"{what} {reading.Kind} {reading.Time} {cell.Code} {cell.Flag} {string.Join(' ', cell.Values)}");
    }
}

[Trait("run", "full")]
public sealed class DisorderOnSqlite(SqliteHost host, ITestOutputHelper output) : DisorderTests(host, output, Campaign.Size(5, 30)), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class DisorderOnPostgres(PostgresHost host, ITestOutputHelper output)
    : DisorderTests(host, output, Campaign.Size(5, 30)),
        IClassFixture<PostgresHost>;
