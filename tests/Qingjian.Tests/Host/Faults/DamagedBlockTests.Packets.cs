using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Damage;
using Qingjian.Monitoring.Ingestion.Forwarding;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Gateway.Seals;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

public abstract partial class DamagedBlockTests
{
    private static readonly DateTime Ten = new(2026, 11, 18, 10, 0, 0);

    private IRawStore Raw => host.Services.GetRequiredService<IRawStore>();

    [Fact]
    public async Task Damaged_packets_are_named_by_list_seal_forwarding_and_check_until_they_can_be_read_again()
    {
        var plant = await SupervisionScene.Kiln(host);
        using var officer = await plant.Officer();
        using var admin = await host.As(Role.SystemAdministrator, "000000");
        foreach (
            var minutes in (int[][])
                [
                    [0],
                    [1, 2],
                    [3],
                ]
        )
        {
            foreach (var minute in minutes)
                Send(plant, minute);
            Raw.Repack(host.Clock.GetUtcNow().ToUnixTimeMilliseconds() + 1, default);
        }
        var ids = (await host.Stored(plant.Mn)).ConvertAll(packet => packet.Id);
        await plant.Run<SealPackets>();
        await Change(ids[1].Chunk, "plain_length = plain_length + 1");

        // Nobody reads it, and the hourly look finds it.
        host.Clock.SetBeijing(2026, 11, 20);
        await plant.Run<LookForDamage>();
        await plant.Run<RecordDamage>();
        await plant.Run<RecordDamage>();
        var said = $"2026年11月18日10:00至11月18日10:02收到的2条原始报文（报文块 {ids[1].Chunk}）";
        (await admin.Read("/api/system-health")).Each("parts", "detail").ShouldContain(detail => detail.Contains(said));
        var block = $"/api/damaged-blocks/{(await admin.Read("/api/damaged-blocks?q=报文块&state=found")).Each("items", "id").Single()}";
        (await host.InScope(all => all.GetRequiredService<RecordDamage>().ListDamagedMonths(default))).ShouldBe([new Month(2026, 11)]);

        var stations = host.Services.GetRequiredService<IStations>();
        var list = await officer.Read($"/api/packets?monitor={stations.Find(plant.Mn)!.MonitorId}&from=2026-11-18T00:00:00Z");
        list.Each("items", "id").ShouldBe([$"{ids[3].Value}", $"{ids[0].Value}"]);
        list.Each("damaged", "id").ShouldBe([$"{ids[2].Value}", $"{ids[1].Value}"]);
        (await officer.GetAsync($"/api/packets/{ids[1].Value}").Code()).ShouldBe("packet-damaged");
        var seal = (await officer.Read($"/api/packets/{ids[0].Value}")).GetProperty("seal");
        seal.GetProperty("intact").GetBoolean().ShouldBeFalse();
        seal.Text("unreadable").ShouldContain("有 2 条");
        var onward = new PacketScan(Raw, stations).ScanAfter(0, new("", [plant.Mn], [], [2011]), 100);
        (onward.Packets.Count, onward.Damaged.Single().First).ShouldBe((2, ids[1].Chunk));

        (await Check()).Faults.ShouldContain(fault => fault.What.Contains(said));
        foreach (var act in (string[])["acknowledge", "reopen", "acknowledge"])
            await admin.Take(block, act, new { reason = "磁盘已更换，备份另存于档案室" }).Done();
        var report = await Check();
        report.Faults.ShouldNotContain(fault => fault.What.Contains("报文"));
        report.Acknowledged.Single().What.ShouldContain(said);

        await Change(ids[1].Chunk, "plain_length = plain_length - 1");
        await plant.Run<LookForDamage>();
        (await admin.Read(block)).GetProperty("thing").Text("state").ShouldBe("readable");
        (await officer.Read($"/api/packets/{ids[1].Value}")).GetProperty("seal").GetProperty("intact").GetBoolean().ShouldBeTrue();
    }

    [Fact]
    public async Task Readings_and_seals_go_on_behind_a_damaged_commit_and_the_check_finds_a_changed_value()
    {
        var plant = await SupervisionScene.Kiln(host);
        Send(plant, 0);
        await host.Stored(plant.Mn);
        // Stored past the gateway, so that it is damaged before anything has read it.
        var (batch, frame) = (new RawBatch(), Encoding.ASCII.GetBytes(Feed.Dust(plant.Mn, Ten.AddMinutes(1))));
        batch.Add(
            new RawEntry
            {
                Mn = plant.Mn,
                Peer = [127, 0, 0, 1],
                ReceivedAt = host.Clock.GetUtcNow().ToUnixTimeMilliseconds(),
            },
            frame
        );
        Raw.Commit(batch);
        var damaged = Raw.LastChunk;
        await Change(damaged, "plain_length = plain_length + 1");
        Send(plant, 2);
        (await host.Stored(plant.Mn)).Count.ShouldBe(2);
        var now = host.Clock.GetUtcNow();
        host.Services.GetRequiredService<IReadings>().FindLatest(plant.Mn, PeriodKind.Realtime, now.AddHours(-1), now.AddHours(1))!.Time.ShouldBe(now);
        await plant.Run<SealPackets>();
        await Change(damaged, "plain_length = plain_length - 1");
        using var officer = await plant.Officer();
        (await officer.Read($"/api/packets/{new RawId(damaged + 1, 0).Value}")).GetProperty("seal").GetProperty("intact").GetBoolean().ShouldBeTrue();

        var sound = Convert.ToHexString(Raw.Next(damaged)!.Bytes.Span);
        await Put(sound.Replace(Convert.ToHexString("Rtd=5"u8), Convert.ToHexString("Rtd=4"u8), StringComparison.Ordinal));
        (await Check()).Faults.ShouldContain(fault => fault.What.Contains("1条原始报文与存证不符"));
        await Put(sound);

        Task Put(string hex) => Change(damaged + 1, Raw is SqliteRawStore ? $"bytes = x'{hex}'" : $"bytes = decode('{hex}', 'hex')");
    }

    private void Send(SupervisionScene plant, int minute)
    {
        host.Clock.SetBeijing(2026, 11, 18, 10, minute);
        using var logger = host.Logger();
        logger.Deliver([Feed.Dust(plant.Mn, Ten.AddMinutes(minute))]);
    }

    private Task<IntegrityReport> Check() => host.Services.GetRequiredService<CheckIntegrity>().Run(default);

    private async Task Change(long chunk, string assignment)
    {
        if (host.Services.GetRequiredService<MainDatabase>() is { Kind: StorageKind.Postgres } database)
        {
            await database.Postgres.Sql($"UPDATE monitoring.raw_chunk SET {assignment} WHERE first = {chunk}").Run(default);
            return;
        }
        foreach (var path in Directory.GetFiles(host.Folder, "raw-*.db"))
        {
            using var file = SqliteFile.OpenForWriting(path);
            file.Run($"UPDATE chunk SET {assignment} WHERE first = {chunk}");
        }
    }
}
