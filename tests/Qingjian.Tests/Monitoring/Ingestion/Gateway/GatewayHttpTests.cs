using System.Buffers;
using System.Text;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Quarantine;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>Quarantine, inspector, keys, addresses and seals through the real host.</summary>
[Drives(typeof(AfterRegistering), typeof(ConfirmAddress), typeof(ListPackets), typeof(ReleaseQuarantined))]
public abstract partial class GatewayHttpTests(HostFixture host)
{
    private const string Key = "0123456789ABCDEFFEDCBA9876543210",
        OtherKey = "00000000000000000000000000000001";

    private static string Realtime(string mn, int second, string values = "a21026-Rtd=21.5,a21026-Flag=N", string pw = "123456") =>
        GatewayBench.Frame($"QN=202611180959{second:00}001;ST=31;CN=2011;PW={pw};MN={mn};Flag=5;CP=&&DataTime=202611180959{second:00};{values}&&");

    private static byte[] Encrypted(string mn, string key, int second)
    {
        var area = new DataArea()
            .Field("DataTime", new DateTime(2026, 11, 18, 9, 59, second))
            .Value("a21026", Suffix.Rtd, 21.5m)
            .Flag("a21026", 'N')
            .Value("a21002", Suffix.Rtd, 47.25m)
            .Flag("a21002", 'N');
        var output = new ArrayBufferWriter<byte>();
        var sm4 = new Sm4Key(Convert.FromHexString(key));
        PacketWriter
            .Write(
                output,
                new Heading
                {
                    Qn = new(2026, 11, 18, 9, 59, second),
                    St = "31",
                    Command = 2011,
                    Pw = "123456",
                    Mn = mn,
                    Version = ProtocolVersion.V2025,
                    AnswerWanted = true,
                },
                area,
                new Sm4Codec((_, _) => sm4)
            )
            .ShouldBe(1);
        return output.WrittenSpan.ToArray();
    }

    private Task<System.Text.Json.JsonElement> Held(HttpClient engineer, string mn, int count = 1) =>
        GatewayHosts.Until(() => engineer.GetAsync($"/api/quarantine?q={mn}").Done(), seen => seen.GetProperty("total").GetInt32() >= count);

    [Fact]
    public async Task Packets_of_an_unknown_monitor_are_held_listed_and_replayed_when_it_is_registered()
    {
        using var engineer = await host.Engineer();
        var mn = GatewayHosts.NextMn();
        using var logger = host.Logger();
        for (var n = 0; n < 3; n++)
            logger.Send(Realtime(mn, n));
        logger.Answer(300).ShouldBeNull();
        await Held(engineer, mn, 3);
        (await engineer.GetAsync("/api/quarantine/strangers").Done()).EnumerateArray().ShouldContain(one => one.Text("mn") == mn);

        var (_, _, monitor, _) = await host.NewMonitor(engineer, mn: mn);
        await host.DeliverEvents();
        var packets = await engineer.GetAsync($"/api/packets?monitor={monitor}").Done();
        packets.GetProperty("items").GetArrayLength().ShouldBe(3);
        packets.GetProperty("items")[0].GetProperty("marks").EnumerateArray().Select(mark => mark.GetString()).ShouldContain("隔离区释放");
        (await engineer.GetAsync($"/api/quarantine?q={mn}&state=held").Done()).GetProperty("total").GetInt32().ShouldBe(0);
    }

    [Fact]
    public async Task Registering_replays_the_packets_behind_ten_thousand_that_stay_held()
    {
        using var engineer = await host.Engineer();
        var (mn, now) = (GatewayHosts.NextMn(), host.Clock.GetUtcNow().ToUnixTimeMilliseconds());
        var (_, _, monitor, _) = await host.NewMonitor(engineer, mn: mn);
        await host.DeliverEvents();
        var sound = new QuarantineEntry(now, [127, 0, 0, 1], "mn-unknown", "", mn, 2011, Encoding.ASCII.GetBytes(Realtime(mn, 1)));
        var (raw, commits) = (host.Services.GetRequiredService<IRawStore>(), host.Services.GetRequiredService<GatewayService>().Commits);
        foreach (var entry in Enumerable.Repeat(sound with { Reason = "crc-wrong", Bytes = [1, 2, 3] }, 10_001).Prepend(sound))
            while (!commits.TryAdd(entry))
                await Task.Delay(10);
        await Held(engineer, mn, 10_002);

        var came = await engineer.PostAsync($"/api/quarantine/registered/{monitor}", content: null).Done();

        (came.GetProperty("released").GetInt32(), came.GetProperty("stillHeld")[0].GetProperty("packets").GetInt32()).ShouldBe((1, 10_001));
        raw.SetQuarantineState([.. raw.ListQuarantine(new() { Mn = mn, Take = 20_000 }).Select(entry => entry.Id)], QuarantineState.Dismissed);
    }

    [Fact]
    public async Task The_pages_of_packets_skip_none_that_share_a_QN()
    {
        using var engineer = await host.Engineer();
        var mn = GatewayHosts.NextMn();
        var (_, _, monitor, _) = await host.NewMonitor(engineer, mn: mn);
        using var logger = host.Logger();
        foreach (var (second, value) in new[] { (1, 20), (2, 21), (2, 22), (2, 23), (3, 24) })
        {
            logger.Send(Realtime(mn, second, $"a21026-Rtd={value},a21026-Flag=N"));
            logger.Answer().ShouldNotBeNull();
        }

        var (path, ids) = ($"/api/packets?monitor={monitor}", new List<string?>());
        for (string? before = ""; before is not null; )
        {
            var page = await engineer.Read($"{path}&size=2&before={before}");
            ids.AddRange(page.Each("items", "id"));
            before = page.GetProperty("before").GetString();
        }

        ids.Count.ShouldBe(5);
        (await engineer.Read(path)).Each("items", "id").ShouldBe(ids!);
    }

    [Fact]
    public async Task One_stranger_does_not_hide_the_next_and_what_was_not_kept_is_said()
    {
        using var engineer = await host.Engineer();
        var options = host.Services.GetRequiredService<IOptions<GatewayOptions>>().Value;
        var max = options.StrangerPacketsPerHour;
        options.StrangerPacketsPerHour = 4;
        try
        {
            var (loud, quiet, coded) = (GatewayHosts.NextMn(), GatewayHosts.NextMn(), GatewayHosts.NextMn());
            using var logger = host.Logger();
            for (var n = 0; n < 7; n++)
                logger.Send(Realtime(loud, n));
            logger.Send(Realtime(quiet, 1));
            // Its every packet has another fault besides.
            logger.Send(Realtime(coded, 1, "a21026-Unheard=1"));
            await Held(engineer, coded);
            var strangers = await engineer.GetAsync("/api/quarantine/strangers").Done();
            (int, long) Of(string mn) =>
                strangers.EnumerateArray().Single(one => one.Text("mn") == mn) is var row
                    ? (row.GetProperty("packets").GetInt32(), row.GetProperty("dropped").GetInt64())
                    : default;
            (Of(loud), Of(quiet), Of(coded)).ShouldBe(((4, 3L), (1, 0L), (1, 0L)));

            // The count is written down, and added to.
            await host.Services.GetRequiredService<KeepLinks>().StoreChanged(default);
            logger.Send(Realtime(loud, 8));
            await GatewayHosts.Until(async () => strangers = await engineer.GetAsync("/api/quarantine/strangers").Done(), _ => Of(loud).Item2 == 4);
            Of(loud).ShouldBe((4, 4L));

            var (_, _, monitor, _) = await host.NewMonitor(engineer, mn: loud);
            var came = await engineer.PostAsync($"/api/quarantine/registered/{monitor}", null).Done();
            (came.GetProperty("released").GetInt32(), came.GetProperty("dropped").GetInt64(), came.GetProperty("stillHeld").GetArrayLength()).ShouldBe(
                (4, 4L, 0)
            );
            await host.DeliverEvents();
            (await engineer.PostAsync($"/api/quarantine/registered/{monitor}", null).Done()).GetProperty("released").GetInt32().ShouldBe(4);
            (await engineer.GetAsync($"/api/packets?monitor={monitor}").Done()).GetProperty("items").GetArrayLength().ShouldBe(4);

            (_, _, monitor, _) = await host.NewMonitor(engineer, mn: coded);
            came = await engineer.PostAsync($"/api/quarantine/registered/{monitor}", null).Done();
            came.GetProperty("released").GetInt32().ShouldBe(0);
            came.GetProperty("stillHeld")[0].Text("reason").ShouldBe("suffix-unknown");
        }
        finally
        {
            options.StrangerPacketsPerHour = max;
        }
    }

    [Fact]
    public async Task A_makers_suffix_is_let_in_and_what_was_held_for_it_is_replayed_and_a_wrong_time_can_be_released_by_hand()
    {
        using var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        var suffix = $"Mk{mn[^5..]}";
        logger.Send(Realtime(mn, 1, $"a21026-{suffix}=1,a21026-Rtd=2,a21026-Flag=N"));
        logger.Send(
            GatewayBench.Frame($"QN=20261118095902001;ST=31;CN=2011;PW=123456;MN={mn};Flag=5;CP=&&DataTime=20200101000000;a21026-Rtd=1,a21026-Flag=N&&")
        );
        logger.Answer(300).ShouldBeNull();
        await Held(engineer, mn, 2);
        var known = await engineer.PostAsJsonAsync("/api/quarantine/suffixes", new { suffix, note = "厂商确认" }).Done();
        known.GetProperty("released").GetInt32().ShouldBe(1);

        var late = (await engineer.GetAsync($"/api/quarantine?q={mn}&state=held").Done()).GetProperty("items")[0];
        late.Text("reason").ShouldBe("time-window");
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/quarantine/release",
                    new
                    {
                        ids = new[] { late.Id() },
                        allowTime = false,
                        reason = "试放行",
                    }
                )
                .Done()
        ).GetProperty("released").GetInt32().ShouldBe(0);
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/quarantine/release",
                    new
                    {
                        ids = new[] { late.Id() },
                        allowTime = true,
                        reason = "已核实为历史补传",
                    }
                )
                .Done()
        ).GetProperty("released").GetInt32().ShouldBe(1);
        (await engineer.GetAsync($"/api/packets?monitor={monitor}&from=2019-01-01T00:00:00Z").Done()).GetProperty("items").GetArrayLength().ShouldBe(2);
    }

    [Fact]
    public async Task Encrypted_packets_are_read_with_the_registered_key_and_a_wrong_key_is_named_and_mended()
    {
        using var engineer = await host.Engineer();
        var (enterprise, _, monitor, mn) = await host.NewMonitor(engineer, key: Key);
        using var logger = host.Logger();
        logger.Send(Encrypted(mn, Key, 1));
        logger.Answer()!.ShouldContain($"ST=91;CN=9014;PW=123456;MN={mn};Flag=8;");
        host.Settle();
        var table = await engineer.GetAsync($"/api/readings?kind=realtime&monitor={monitor}").Done();
        table.GetProperty("items")[0].GetProperty("cells").EnumerateArray().Select(cell => cell.GetProperty("value").GetDecimal()).ShouldBe([21.5m, 47.25m]);
        var code = table.GetProperty("columns")[1].Text("code");
        (await engineer.GetAsync($"/api/readings?kind=realtime&monitor={monitor}&codes={code}").Done())
            .GetProperty("items")[0]
            .GetProperty("cells")
            .EnumerateArray()
            .Select(cell => cell.Text("code"))
            .ShouldBe([code]);

        logger.Send(Encrypted(mn, OtherKey, 2));
        logger.Answer(400).ShouldBeNull();
        var held = (await Held(engineer, mn)).GetProperty("items")[0];
        held.Text("reason").ShouldBe("encrypted-no-key");
        held.Text("detail").ShouldContain("密钥无法解密");

        var source = await engineer.GetAsync($"/api/sources/{enterprise}").Done();
        var shown = source.GetProperty("monitors")[0];
        shown.GetProperty("hasKey").GetBoolean().ShouldBeTrue();
        source.ToString().ShouldNotContain(Key);
        var version = shown.GetProperty("version").GetInt64();
        (await engineer.PutAsJsonAsync($"/api/monitors/{monitor}", GatewayHosts.Form(mn, "too short", version)).Refused()).Status.ShouldBe(422);
        await engineer.PutAsJsonAsync($"/api/monitors/{monitor}", GatewayHosts.Form(mn, OtherKey, version)).Done();
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/quarantine/release",
                    new
                    {
                        ids = new[] { held.Id() },
                        allowTime = false,
                        reason = "密钥已更新",
                    }
                )
                .Done()
        ).GetProperty("released").GetInt32().ShouldBe(1);
        // The key before stays good for a logger that changes over later.
        logger.Send(Encrypted(mn, Key, 3));
        logger.Answer()!.ShouldContain("CN=9014");

        (await engineer.GetAsync($"/api/packets?monitor={monitor}").Done()).ToString().ShouldNotContain("PW=123456");
        // A stored cipher text is taken apart for whoever may see the monitor.
        var packet = (await engineer.GetAsync($"/api/packets?monitor={monitor}").Done()).GetProperty("items")[0].Id();
        (await engineer.GetAsync($"/api/packets/{packet}").Done()).GetProperty("reports").ToString().ShouldContain("a21002-Rtd");
    }

    [Fact]
    public async Task A_name_with_two_hyphens_can_be_let_in_like_any_makers_suffix()
    {
        using var engineer = await host.Engineer();
        var (_, _, _, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        var packet = Realtime(mn, 1, "a21026-Rtd=20,a21026-Flag=N;a21026-i22004-Info=1");
        logger.Send(packet);
        await Held(engineer, mn, 1);
        var held = (await engineer.Read($"/api/quarantine?q={mn}&state=held")).GetProperty("items")[0].Id();
        var suffix = (await engineer.Read($"/api/quarantine/{held}")).Text("suffix");
        (await engineer.PostAsJsonAsync("/api/quarantine/suffixes", new { suffix = "a;b=1", note = "厂商确认" })).IsSuccessStatusCode.ShouldBeFalse();
        var known = await engineer.PostAsJsonAsync("/api/quarantine/suffixes", new { suffix, note = "厂商确认" }).Done();
        (suffix, known.GetProperty("released").GetInt32()).ShouldBe(("i22004-Info", 1));
        (await engineer.PostAsJsonAsync("/api/packets/inspect", new { text = packet }).Done()).ToString().ShouldNotContain("suffix-unknown");
    }

    [Fact]
    public async Task The_inspector_takes_a_pasted_packet_apart_and_names_faults_with_their_cure()
    {
        using var engineer = await host.Engineer();
        var good = await engineer.PostAsJsonAsync("/api/packets/inspect", new { text = Realtime(GatewayHosts.NextMn(), 1) }).Done();
        var report = good.GetProperty("reports")[0];
        report.GetProperty("fields").EnumerateArray().Select(field => field.Text("name")).ShouldContain("a21026-Rtd");
        var bad = await engineer
            .PostAsJsonAsync("/api/packets/inspect", new { text = Realtime(GatewayHosts.NextMn(), 1).Replace("21.5", "31.5", StringComparison.Ordinal) })
            .Done();
        var finding = bad.GetProperty("reports")[0].GetProperty("findings").EnumerateArray().First(one => one.Text("code") == "crc-wrong");
        finding.Text("cure").Length.ShouldBeGreaterThan(5);
        var wrapped = await engineer
            .PostAsJsonAsync("/api/packets/inspect", new { text = Realtime(GatewayHosts.NextMn(), 1).Replace(";MN=", ";\r\nMN=", StringComparison.Ordinal) })
            .Done();
        wrapped.GetProperty("reports")[0].GetProperty("findings").ToString().ShouldNotContain("crc-wrong");
        wrapped.GetProperty("reports")[0].GetProperty("mended")[0].GetString()!.ShouldContain("换行");
        (await engineer.PostAsJsonAsync("/api/packets/inspect", new { text = " " }).Refused()).Problem.Text("code").ShouldBe("packet-empty");
    }

    [Fact]
    public async Task Stored_packets_stand_in_the_evidence_log_and_each_knows_its_place()
    {
        using var engineer = await host.Engineer();
        var (_, _, monitor, mn) = await host.NewMonitor(engineer);
        using var logger = host.Logger();
        for (var n = 0; n < 5; n++)
        {
            logger.Send(Realtime(mn, n));
            logger.Answer().ShouldNotBeNull();
        }
        await host.InScope(async services =>
        {
            await ActivatorUtilities.GetServiceOrCreateInstance<SealPackets>(services).Run(default);
            return 0;
        });
        var raw = host.Services.GetRequiredService<IRawStore>();
        var packets = raw.List(new RawQuery(mn, 0, long.MaxValue));
        foreach (var packet in packets)
        {
            var seal = (await engineer.GetAsync($"/api/packets/{packet.Id.Value}").Done()).GetProperty("seal");
            seal.GetProperty("intact").GetBoolean().ShouldBeTrue();
            seal.GetProperty("place").GetInt32().ShouldBeInRange(1, seal.GetProperty("packets").GetInt32());
        }
        // Another root is what a changed packet would show.
        var real = await host.InScope(async services =>
        {
            await Task.CompletedTask;
            return services.GetRequiredService<GatewayDb>().RawSeals.First(seal => seal.LastPacket >= packets[0].Id.Value);
        });
        var forged = new RawSeal
        {
            Id = real.Id,
            FirstPacket = real.FirstPacket,
            LastPacket = real.LastPacket,
            Packets = real.Packets,
            Root = new string('0', 64),
            At = real.At,
        };
        PacketDigest.Check(raw, forged, packets[0].Id).Intact.ShouldBeFalse();
    }
}

[Trait("run", "quick")]
public sealed class SqliteGatewayHttpTests(SqliteHost host) : GatewayHttpTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class PostgresGatewayHttpTests(PostgresHost host) : GatewayHttpTests(host), IClassFixture<PostgresHost>;
