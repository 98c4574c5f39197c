using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Judging.Exceedance;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Judging.Unjudged;

/// <summary>Values that nobody judges are seen, and are judged once their factor, limit and outlet are known.</summary>
[Drives(typeof(MendUnjudged), typeof(ApplyStandard), typeof(JudgeWaiting))]
public abstract class UnjudgedTests(HostFixture host)
{
    private const string Standard = "GB 18918-2002",
        Category = "城镇污水处理厂-一级A",
        Over = "w01018:Avg=88;w00000:Avg=10,Cou=36";

    [Fact]
    public async Task An_imported_outlet_with_a_standard_takes_its_factors_from_its_packets_and_is_supervised()
    {
        var scene = await Imported($"{Standard} 一级A");
        using var engineer = await host.Engineer();
        await DayStory.OpenAfter(scene, new(2026, 11, 17));
        WholeDay(scene, 17);
        await scene.Judge();

        (await Factors(engineer, scene)).ShouldBe(["w01018", "w00000"]);
        (await scene.Order(engineer)).ToString().ShouldContain("化学需氧量日均值超标");
        (await Rows(engineer, scene)).ShouldBeEmpty();

        // An analyser that is connected later leaves the days before it as they were judged.
        var before = await DayStory.Said(scene, new(2026, 11, 17));
        host.Clock.SetBeijing(2026, 11, 19, 10);
        scene.Hour(8, "w01018:Avg=20;w21003:Avg=1", day: 19);
        await scene.Judge();
        (await Factors(engineer, scene)).ShouldContain("w21003");
        (await DayStory.Said(scene, new(2026, 11, 17))).ShouldBe(before);
    }

    [Fact]
    public async Task Hours_without_a_standard_wait_in_the_inbox_and_are_judged_later_without_stale_orders()
    {
        var (scene, other) = (await Imported("", "611023"), await Imported("", "611023"));
        using var engineer = await host.Engineer("611023");
        await DayStory.OpenAfter(scene, new(2026, 11, 17));
        foreach (var day in new[] { 10, 12, 17 })
            WholeDay(scene, day);
        scene.Hour(9, "w01018:Avg=20");
        other.Hour(9, "w01018:Avg=20");
        await scene.Judge();

        var row = (await Rows(engineer, scene)).ShouldHaveSingleItem();
        (row.Text("reason"), row.Text("factors"), row.Text("firstDay"), row.Text("lastDay")).ShouldBe(("noStandard", "化学需氧量", "2026-11-10", "2026-11-18"));
        (await engineer.Box("todo")).ShouldContain(scene.OutletId);
        (await engineer.Read("/api/overview/today")).GetProperty("unjudged").GetProperty("value").GetInt32().ShouldBe(2);
        (await engineer.Read("/api/readings/latest")).Each("items", "state").ShouldBe(["unjudged", "unjudged"]);
        (
            await host.InScope(all => all.GetRequiredService<ISupervisionFigures>().Count("611023", new(2026, 11, 12), new(2026, 11, 12), default))
        ).Unjudged.ShouldBe(1);
        var waiting = await Step();
        waiting.Lacks.ShouldContain(lack => lack.Path.EndsWith("reason=noStandard", StringComparison.Ordinal));
        using var stranger = await host.Engineer("611021");
        (await Rows(stranger, scene)).ShouldBeEmpty();
        (await Apply(stranger, "2026-11-11", scene).Refused()).Status.ShouldBe(404);

        await Apply(engineer, "2026-11-11", scene, other).Done();
        await host.Services.SeedDemoStandards(default);
        await scene.Run<JudgeWaiting>();
        (await HoursOver(engineer, scene)).ShouldBe(2 * 24);
        (await Rows(engineer, other)).ShouldBeEmpty();
        (await Step()).Ready.ShouldBe(waiting.Ready + 1);
        row = (await Rows(engineer, scene)).ShouldHaveSingleItem();
        (row.Text("reason"), row.Text("lastDay")).ShouldBe(("startsLater", "2026-11-10"));

        await Apply(engineer, "2026-11-01", scene).Done();
        await scene.Run<JudgeWaiting>();
        (await engineer.Read($"/api/verdicts?state=exceeded&period=day&outletId={scene.OutletId}")).GetProperty("total").GetInt32().ShouldBe(3);
        (await engineer.Box("todo")).ShouldNotContain(scene.OutletId);
        (await scene.Orders(engineer)).GetProperty("total").GetInt32().ShouldBe(1);
        (await DayStory.Said(scene, new(2026, 11, 12))).ShouldNotContain(line => line.Contains("NOT AS REPLAYED", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Factors_that_a_person_entered_get_another_only_from_a_person_and_one_without_a_limit_can_be_waived()
    {
        var scene = await SupervisionScene.SewagePlant(host);
        using var engineer = await host.Engineer();
        scene.Hour(9, "w01018:Avg=20;w21011:Avg=3;w01020:Avg=7;w00000:Avg=10,Cou=36");
        await scene.Judge();
        await scene.Run<JudgeWaiting>();
        var chosen = new { ids = new[] { scene.OutletId } };

        (await Rows(engineer, scene)).ShouldHaveSingleItem().Text("factors").ShouldBe("总有机碳（没有限值）、总磷");
        (await engineer.Read($"/api/readings/latest?enterpriseId={scene.EnterpriseId}")).Each("items", "state").ShouldBe(["unjudged"]);
        (await HoursOver(engineer, scene)).ShouldBe(0);
        await engineer.PostAsJsonAsync("/api/unjudged/factors", chosen).Done();
        await scene.Run<JudgeWaiting>();
        (await HoursOver(engineer, scene)).ShouldBe(1);
        (await Rows(engineer, scene)).ShouldHaveSingleItem().Text("reason").ShouldBe("noLimit");
        (await engineer.PostAsJsonAsync("/api/unjudged/factors", chosen).Code()).ShouldBe("unjudged-no-factor");

        await engineer.PostAsJsonAsync("/api/unjudged/waive", new { chosen.ids, reason = "许可证没有规定" }).Done();
        host.Clock.SetBeijing(2026, 11, 19, 10);
        scene.Hour(9, "w01018:Avg=20;w01020:Avg=7", day: 19);
        await scene.Judge();
        (await Rows(engineer, scene)).ShouldBeEmpty();
        await engineer.PostAsJsonAsync("/api/unjudged/resume", chosen).Done();
        (await engineer.Box("todo")).ShouldContain(scene.OutletId);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Hours_of_a_logger_without_an_outlet_are_judged_once_it_has_one()
    {
        var scene = await Imported($"{Standard} 一级A", bound: false);
        using var engineer = await host.Engineer();
        scene.Hour(9, Over, day: 17);
        // No hour is recent, and no job runs before the logger is bound.
        scene.Hour(2, Over);
        await scene.Judge();
        var row = (await Rows(engineer, scene)).ShouldHaveSingleItem();
        (row.Text("reason"), row.Text("firstDay")).ShouldBe(("noOutlet", "2026-11-17"));

        await engineer
            .PostAsJsonAsync(
                $"/api/monitors/{row.Id()}/bindings",
                new
                {
                    outletId = scene.OutletId,
                    codes = Array.Empty<string>(),
                    record = true,
                    from = "2026-11-01",
                    until = (string?)null,
                    version = 1,
                }
            )
            .Done();
        await scene.Run<JudgeWaiting>();
        (await HoursOver(engineer, scene)).ShouldBe(2);
        (await Rows(engineer, scene)).ShouldBeEmpty();
    }

    private async Task<SupervisionScene> Imported(string standard, string county = "611002", bool bound = true)
    {
        host.Clock.SetBeijing(2026, 11, 18, 10, 5);
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        foreach (
            var (kind, list) in new[]
            {
                ("enterprises", $"企业名称,统一社会信用代码,区划代码,行业代码\n污水厂{code},{code},{county},4620\n"),
                ("outlets", $"企业代码或名称,排放口编号,排放口名称,介质,执行标准,建成日期\n{code},DW001,总排口,废水,{standard},2018-01-01\n"),
                (
                    "monitors",
                    $"企业代码或名称,设备标识MN,设备名称,介质,排放口编号,绑定起始日期\n{code},{code}000001,数采仪,废水,{(bound ? "DW001" : "")},2026-11-01\n"
                ),
            }
        )
        {
            var batch = await Lists.Upload(engineer, kind, list);
            Lists.Faults(batch).ShouldBeEmpty();
            await engineer.TakeIn(batch);
        }
        await host.Services.SeedDemoStandards(default);
        var id = (await engineer.Read($"/api/sources?q={code}")).Each("items", "id").Single();
        return new()
        {
            Host = host,
            EnterpriseId = id,
            OutletId = (await engineer.Read($"/api/sources/{id}")).Each("outlets", "id").Single(),
            Mn = $"{code}000001",
        };
    }

    private static void WholeDay(SupervisionScene scene, int day)
    {
        for (var hour = 0; hour < 24; hour++)
            scene.Hour(hour, Over, day);
    }

    private Task<OpeningPart> Step() =>
        host.InScope(async all => (await all.GetServices<IOpeningSource>().OfType<OutletsOpening>().Single().Read(default)).Single());

    private static Task<HttpResponseMessage> Apply(HttpClient who, string from, params SupervisionScene[] scenes) =>
        who.PostAsJsonAsync(
            "/api/outlets/standards",
            new
            {
                outletIds = scenes.Select(scene => scene.OutletId),
                standardNo = Standard,
                category = Category,
                units = "new",
                from,
            }
        );

    private static async Task<List<JsonElement>> Rows(HttpClient who, SupervisionScene scene) =>
        [.. (await who.Read($"/api/unjudged?state=open&enterpriseId={scene.EnterpriseId}")).GetProperty("items").EnumerateArray()];

    private static async Task<List<string>> Factors(HttpClient who, SupervisionScene scene) =>
        [.. (await who.Read($"/api/sources/{scene.EnterpriseId}")).GetProperty("outlets")[0].Each("factors", "code")];

    private static async Task<int> HoursOver(HttpClient who, SupervisionScene scene) =>
        (await who.Read($"/api/verdicts?over=true&outletId={scene.OutletId}")).GetProperty("total").GetInt32();
}

[Trait("run", "full")]
public sealed class UnjudgedOnSqlite(SqliteHost host) : UnjudgedTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class UnjudgedOnPostgres(PostgresHost host) : UnjudgedTests(host), IClassFixture<PostgresHost>;
