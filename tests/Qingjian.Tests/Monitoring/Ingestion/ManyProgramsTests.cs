using System.Diagnostics;
using System.Net;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Clustering;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Stations;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion;

/// <summary>Two programs that are gateway and worker, and one that serves the pages, on one database.</summary>
[Trait("run", "full")]
public sealed class ManyProgramsTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-many-").FullName;
    private readonly List<Member> running = [];
    private string database = "";

    private string Key => Path.Combine(folder, "master.key");

    private sealed class Member(string database, string key, string name, string roles) : HostFixture(StorageKind.Postgres)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings =>
            [new("Storage:ConnectionString", database), new("Storage:MasterKey", key), new("Cluster:Roles", roles), new("Cluster:Name", name)];

        protected override Task<string?> Furnish() => Task.FromResult<string?>(null);

        public T Get<T>()
            where T : notnull => Services.GetRequiredService<T>();

        public int LanesHeld => Get<OwnLanes>().Mine.Numbers.Count();
    }

    public async ValueTask InitializeAsync()
    {
        MasterKey.Create(Key);
        database = (await PreparedInstallation.Copy(StorageKind.Postgres, folder))!;
    }

    [Fact]
    public async Task A_start_takes_in_what_the_other_programs_have_stored_meanwhile()
    {
        var member = await Start("one", "gateway,web");

        // The two steps of a second program's start, which waits for its name between them and opens its port right after them.
        using var stations = ActivatorUtilities.CreateInstance<StationSnapshot>(member.Services);
        var addresses = ActivatorUtilities.CreateInstance<KnownAddresses>(member.Services);
        using var watch = ActivatorUtilities.CreateInstance<StationWatch>(member.Services, stations);
        using var load = ActivatorUtilities.CreateInstance<LoadAddresses>(member.Services, addresses);
        await watch.StartingAsync(default);
        await load.StartingAsync(default);
        using var engineer = await member.As(Role.MonitoringEngineer);
        var (_, _, _, mn) = await member.NewMonitor(engineer);
        var read = addresses.Generation;
        stations.Find(mn).ShouldBeNull();

        await watch.StartAsync(default);
        stations.Find(mn).ShouldNotBeNull();
        await load.StartAsync(default);
        addresses.Generation.ShouldBeGreaterThan(read);
        await Task.WhenAll(watch.StopAsync(default), load.StopAsync(default));
    }

    /// <summary>P1 and P2 across programs.</summary>
    [Fact]
    public async Task They_share_the_loggers_and_the_lanes_and_go_on_when_one_is_taken_away()
    {
        var web = await Start("web", "web");
        using var engineer = await web.As(Role.MonitoringEngineer);
        await Until(() => web.Get<Colleagues>().HasLooked);
        (await engineer.GetAsync("/api/gateway").Done()).GetProperty("fault").ToString().ShouldContain("没有正在运行的网关");
        var (one, two) = (await Start("one", "gateway,worker"), await Start("two", "gateway,worker"));
        await Until(() => (one.LanesHeld, two.LanesHeld) == (8, 8));
        web.Get<GatewayService>().Port.ShouldBe(0);

        // Until each worker has a logger to fill and an outlet to judge.
        List<SupervisionScene> plants = [];
        while (
            !new[] { one, two }.All(each =>
                each.Get<OwnLanes>().Mine is var mine && plants.Exists(p => mine.ContainsKey(p.Mn)) && plants.Exists(p => mine.ContainsKey(p.OutletId))
            )
        )
            plants.Add(await SupervisionScene.Kiln(web));
        await Task.WhenAll(running.Select(each => each.Get<IStations>().Reload(default)));
        var (mn, monitor) = (plants[0].Mn, web.Get<IStations>().Find(plants[0].Mn)!.MonitorId);

        using (
            TestLogger here = one.Logger(),
                there = two.Logger()
        )
            foreach (var plant in plants)
            {
                here.Send(Hour(plant.Mn, 7));
                there.Send(Hour(plant.Mn, 7));
                (here.Answer(), there.Answer()).ShouldSatisfyAllConditions(
                    both => both.Item1!.ShouldContain("CN=9014"),
                    both => both.Item2.ShouldBe(both.Item1)
                );
            }
        await Judged(web, plants.Count);

        using var logger = one.Logger();
        logger.Send(Hour(mn, 8));
        logger.Answer().ShouldNotBeNull();
        await Until(async () => await Line() == (3, 1));
        await ACommandFindsItsGateway(web, engineer, mn, logger);
        await WhatIsDecidedAtTheWebHoldsAtTheGateways(engineer, monitor, mn, one);

        var cut = await Command(web, mn);
        logger.Answer().ShouldNotBeNull();
        running.Remove(one);
        await one.DisposeAsync();
        // As if it had died: it could say nothing of its connections and conversations.
        await Run(web, "UPDATE monitoring_link_part SET connections = 1, beat = beat + 1000 WHERE node = 'one'");
        await Run(
            web,
            $"UPDATE monitoring_conversation SET ended_at = NULL, state = (SELECT state FROM monitoring_conversation WHERE id <> '{cut}') WHERE id = '{cut}'"
        );

        Array.ForEach([web, two], each => each.Clock.Advance(TimeSpan.FromHours(3)));
        using var moved = two.Logger();
        foreach (var plant in plants.Skip(1).Append(plants[0]))
        {
            moved.Send(Hour(plant.Mn, 9));
            moved.Answer().ShouldNotBeNull();
        }
        await Until(() => two.LanesHeld == LaneSet.Count);
        await Judged(web, (2 * plants.Count) + 1);
        await Until(async () => await Line() == (6, 1));
        await Until(() => plants.TrueForAll(plant => web.Get<LinkBoard>().Find(plant.Mn)?.LastPacketAt == web.Clock.GetUtcNow()));
        await plants[0].Run<WatchLinks>();
        (await web.InScope(all => all.GetRequiredService<MonitoringDb>().Silences.CountAsync())).ShouldBe(0);
        two.Get<EndOrphans>().Wake();
        await Until(async () =>
            (await engineer.GetAsync($"/api/conversations/{cut}").Done()).GetProperty("outcome").ToString().Contains("网关已停止", StringComparison.Ordinal)
        );

        await WhoLostHisTurnWritesNothing(two);

        async Task<(long Packets, int Connections)> Line() =>
            (await engineer.GetAsync($"/api/links/{monitor}").Done()).GetProperty("link") is var link
                ? (link.GetProperty("packets").GetInt64(), link.GetProperty("connections").GetInt32())
                : default;
    }

    [Fact]
    [Trait("run", "long")]
    public async Task A_key_sent_by_one_gateway_and_never_confirmed_is_understood_and_registered_by_another()
    {
        var (one, two) = (await Start("one", "gateway"), await Start("two", "web,gateway,worker"));
        using var engineer = await two.As(Role.MonitoringEngineer);
        var (_, _, monitor, mn) = await two.NewMonitor(engineer, Logger2025.FirstKey);
        Station? At(HostFixture program) => program.Services.GetRequiredService<IStations>().Find(mn);
        await Until(() => At(one) is not null);
        using Logger2025 here = new(one, mn),
            there = new(two, mn);
        here.Report(Logger2025.FirstKey);
        await engineer.PostAsJsonAsync("/api/logger-keys/change", new { ids = new[] { monitor } }).Done();
        var (_, key) = here.ReceiveKey(Logger2025.FirstKey);
        await Until(() => At(two) is { KeyNext.IsEmpty: false });
        there.Report(key);
        await Until(() => System.Text.Encoding.ASCII.GetString(At(one)!.Key.Span) == key);
    }

    private static async Task ACommandFindsItsGateway(Member web, HttpClient engineer, string mn, TestLogger logger)
    {
        var conversation = await Command(web, mn);
        var record = await web.InScope(all => all.GetRequiredService<PlatformDb>().Set<AuditRow>().FirstAsync(row => row.PersonId == Asker.PersonId));
        record.Kind.ShouldBe("command.send");
        var qn = logger.Answer().ShouldNotBeNull().Substring("##0000QN=".Length, 17);
        (await web.Get<IStationCommands>().Send(mn, 1011, new Dictionary<string, string>(), Asker, default)).Try(out _, out var why).ShouldBeFalse();
        why!.Code.ShouldBe("command-under-way");
        foreach (var (command, area, state) in new[] { (9011, "QnRtn=1", ConversationState.Executing), (9012, "ExeRtn=1", ConversationState.Done) })
        {
            logger.Send(GatewayBench.Frame($"QN={qn};ST=91;CN={command};PW=123456;MN={mn};Flag=4;CP=&&{area}&&"));
            await Until(async () =>
                string.Equals(
                    (await engineer.GetAsync($"/api/conversations/{conversation}").Done()).GetProperty("state").ToString(),
                    $"{state}",
                    StringComparison.OrdinalIgnoreCase
                )
            );
        }
    }

    private static async Task WhatIsDecidedAtTheWebHoldsAtTheGateways(HttpClient engineer, string monitor, string mn, Member gateway)
    {
        await engineer.PostAsJsonAsync($"/api/links/{monitor}/addresses", new { address = "10.9.8.7", note = "电话核实运维单位" }).Done();
        await Until(() => gateway.Get<KnownAddresses>().Trusts(mn, IPAddress.Parse("10.9.8.7")));

        using var logger = gateway.Logger();
        logger.Send(
            GatewayBench.Frame($"QN=20261118095900001;ST=31;CN=2011;PW=123456;MN={mn};Flag=5;CP=&&DataTime=20261118095900;a21026-Rtd=1,a21026-Own=2&&")
        );
        await Until(async () => (await engineer.GetAsync("/api/quarantine").Done()).ToString().Contains("suffix-unknown", StringComparison.Ordinal));
        (await engineer.PostAsJsonAsync("/api/quarantine/suffixes", new { suffix = "Own", note = "厂商说明书" }).Done())
            .GetProperty("released")
            .GetInt32()
            .ShouldBe(1);
        var now = gateway.Clock.GetUtcNow();
        await Until(() => gateway.Get<IReadings>().FindLatest(mn, PeriodKind.Realtime, now.AddHours(-1), now) is not null);
    }

    private static Task<bool> WhoLostHisTurnWritesNothing(Member worker) =>
        worker.InScope(async all =>
        {
            var db = all.GetRequiredService<MonitoringDb>();
            await using var turn = await worker.Get<JudgingLock>().Take(db, default);
            await all.GetRequiredService<WriteVerdicts>().Write([], "", [("probe", 1)], default);
            await Run(worker, "UPDATE monitoring_judgement_state SET value = value + 1 WHERE key = 'judging-turn-3'");
            await Should.ThrowAsync<DbUpdateConcurrencyException>(() => all.GetRequiredService<WriteVerdicts>().Write([], "", [("probe", 2)], default));
            return true;
        });

    private static readonly Caller Asker = Caller.System with { PersonId = "engineer", Name = "工程师", Division = "6110" };

    private static async Task<string> Command(Member at, string mn)
    {
        (await at.Get<IStationCommands>().Send(mn, 1011, new Dictionary<string, string>(), Asker, default))
            .Try(out var id, out var why)
            .ShouldBeTrue(why?.Message);
        return id!;
    }

    // Dust at twice its limit.
    private static string Hour(string mn, int hour) =>
        GatewayBench.Frame(
            $"QN=20261118{hour + 1:00}0000001;ST=31;CN=2061;PW=123456;MN={mn};Flag=5;CP=&&DataTime=20261118{hour:00}0000;"
                + "a34013-Avg=60,a34013-ZsAvg=60,a34013-Flag=N;a19001-Avg=10,a19001-Flag=N&&"
        );

    // Each hour has become one reading and one verdict.
    private static async Task Judged(Member at, int hours)
    {
        Task<int> Verdicts() => at.InScope(all => all.GetRequiredService<MonitoringDb>().Verdicts.CountAsync(verdict => verdict.Factor == "a34013"));
        await Until(async () => await Verdicts() >= hours);
        (await Verdicts(), at.Get<IReadings>().ListChanges(0, 1000).Count).ShouldBe((hours, hours));
    }

    private static async Task Run(Member at, string sql)
    {
        await using var command = at.Get<MainDatabase>().Postgres.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    private static Task Until(Func<bool> holds) => Until(() => Task.FromResult(holds()));

    private static async Task Until(Func<Task<bool>> holds)
    {
        for (var since = Stopwatch.GetTimestamp(); !await holds(); await Task.Delay(100))
            Stopwatch.GetElapsedTime(since).ShouldBeLessThan(TimeSpan.FromMinutes(1));
    }

    private async Task<Member> Start(string name, string roles)
    {
        var member = new Member(database, Key, name, roles);
        await member.InitializeAsync();
        member.AnswerCommandsWithin(TimeSpan.FromMinutes(1));
        running.Add(member);
        return member;
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(running.Select(each => each.DisposeAsync().AsTask()));
        PostgresServer.Drop(database);
        Directory.Delete(folder, true);
    }
}
