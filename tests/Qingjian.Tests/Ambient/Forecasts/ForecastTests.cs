using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient.Episodes;
using Qingjian.Ambient.Episodes.Plan;
using Qingjian.Ambient.Forecasts;
using Qingjian.Ambient.Sites;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Devices.Meters;
using Qingjian.Monitoring.Devices.Meters.Controls;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Devices.Meters;
using Qingjian.Tests.Registry;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Forecasts;

[Drives(
    typeof(RegisterSite),
    typeof(SendValues),
    typeof(EnterOfficialForecast),
    typeof(ReviseOfficialForecast),
    typeof(WithdrawOfficialForecast),
    typeof(LapseWarning),
    typeof(KeepCuts),
    typeof(ProposeEpisode),
    typeof(StartEpisode),
    typeof(RaiseEpisode),
    typeof(LowerEpisode),
    typeof(ExtendEpisode),
    typeof(YieldEpisode),
    typeof(EndEpisode)
)]
public abstract partial class ForecastTests(HostFixture host)
{
    private static Dictionary<string, decimal> Air(decimal fine) =>
        new()
        {
            ["a34004"] = fine,
            ["a34002"] = 45,
            ["a05024"] = 40,
            ["a21004"] = 20,
            ["a21026"] = 5,
            ["a21005"] = 0.5m,
        };

    private static async Task<string> Site(HttpClient engineer, string name, string kind, string division) =>
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/sites",
                    new
                    {
                        code = $"F{Guid.NewGuid():N}"[..12],
                        name,
                        kind,
                        level = "city",
                        division,
                        longitude = 109.0,
                        latitude = 34.2,
                        department = "生态环境",
                    }
                )
                .Done()
        ).Id();

    private async Task Run<TJob>()
        where TJob : IRecurringJob
    {
        await host.InScope(async services =>
        {
            await services.GetRequiredService<TJob>().Run(default);
            return true;
        });
        await host.DeliverEvents();
    }

    private static List<JsonElement> All(JsonElement answer, string list) => [.. answer.GetProperty(list).EnumerateArray()];

    private static double Number(JsonElement row, string field) => row.GetProperty(field).GetDouble();

    [Fact]
    public async Task A_reminder_is_weighed_and_a_warning_is_proposed_at_the_level_of_the_official_forecast()
    {
        host.Clock.SetBeijing(2026, 2, 28, 2);
        using var engineer = await host.Engineer("610100");
        await Enter(engineer, "610102", new { day = "2026-02-28", range = "205-235" }, new { day = "2026-03-01", range = "205-235" }).Done();
        await Run<WatchOfficialForecasts>();
        var warnings = await engineer.Read("/api/forecast-warnings");
        warnings.Each("items", "title").ShouldBe(["新城区正式预报达到重污染天气橙色预警条件"]);
        (await engineer.Box("todo")).ShouldBe(warnings.Each("items", "id"));
        await engineer.Take($"/api/forecast-warnings/{warnings.Each("items", "id")[0]}", "weigh", new { reason = "已会商" }).Done();
        (await engineer.Box("todo")).ShouldBeEmpty();

        (await Propose(null).Code()).ShouldBe("episode-level");
        (await Propose("611002").Code()).ShouldBe("episode-area");
        var episode = $"/api/episodes/{(await Propose("610102").Done()).Id()}";
        (await engineer.Read(episode)).GetProperty("thing").Text("level").ShouldBe("orange");
        (await Propose("610102").Code()).ShouldBe("episode-overlap");
        await engineer.Take(episode, "withdraw", new { reason = "冷空气提前" }).Done();
        using var leader = await host.As(Role.BureauLeader, "610100");
        await leader.Take($"/api/episodes/{(await Propose("610102").Done()).Id()}", "decline", new { reason = "再观察" }).Done();

        Task<HttpResponseMessage> Propose(string? division) =>
            engineer.PostAsJsonAsync(
                "/api/episodes",
                new
                {
                    fromAt = "2026-02-28T12:00:00+08:00",
                    untilAt = "2026-03-02T00:00:00+08:00",
                    reason = "静稳",
                    division,
                }
            );
    }

    [Fact]
    public async Task An_episode_orders_what_the_plan_says_at_each_level_and_shows_who_kept_it()
    {
        var kiln = await MeterScene.Set(host);
        using var engineer = await host.Engineer();
        using var leader = await host.As(Role.BureauLeader);
        using var county = await host.As(Role.EnforcementLead, "611021");
        using var nobody = host.Anonymous();
        var (bricks, glass) = (await engineer.NewEnterprise("预警砖厂", "611021"), await engineer.NewEnterprise("预警玻璃厂", "611021"));
        await engineer.NewEnterprise("预警陶瓷厂", "611021");
        await engineer.NewEnterprise("预警空行厂", "611021");
        object Cut(int yellow, long? version = null) =>
            new
            {
                enterpriseId = kiln.Scene.EnterpriseId,
                yellow,
                orange = 100,
                red = 100,
                dust = 240,
                version,
            };
        (await engineer.PostAsJsonAsync("/api/emission-cuts", Cut(101)).Code()).ShouldBe("cut-percent");
        await engineer.PostAsJsonAsync("/api/emission-cuts", Cut(20)).Done();
        (await engineer.PostAsJsonAsync("/api/emission-cuts", Cut(50)).Code()).ShouldBe("cut-known");
        await engineer.PostAsJsonAsync("/api/emission-cuts", Cut(50, version: 1)).Done();
        (await engineer.PostAsJsonAsync("/api/emission-cuts", Cut(60, version: 1)).Code()).ShouldBe("changed-by-other");
        const string sheet =
            "应急减排清单\n单位：吨\n企业名称,黄色预警,橙色预警_减排措施,红色预警,颗粒物\n预警砖厂,正常生产,限产至７０％,停产,0.1\n预警玻璃厂,,,限产30%以上,\n预警空行厂,,,,5\n预警陶瓷厂,停产,0.5,,\n";
        using var form = new MultipartFormDataContent { { new StringContent(sheet), "file", "清单.csv" } };
        form.Add(
            new StringContent((await engineer.PostAsync("/api/imports/emission-cuts/columns", form).Done()).GetProperty("headings").GetRawText()),
            "mapping"
        );
        form.Headers.ContentLength = null;
        var batch = (await engineer.PostAsync("/api/imports/emission-cuts", form).Done()).Id();
        Number(await engineer.PostAsync($"/api/imports/batches/{batch}/take", null).Done(), "taken").ShouldBe(2);
        await engineer.DeleteAsync($"/api/emission-cuts/{glass}").Done();
        (await engineer.GetAsync("/api/emission-cuts/totals").Done())
            .EnumerateArray()
            .Select(total => (Number(total, "stopped"), Number(total, "limited"), Number(total.GetProperty("saved"), "dust")))
            .ShouldBe([(0, 1, 120), (1, 1, 270), (2, 0, 340)]);

        // 900 kW and 10 kg of dust an hour; on the 19th the kiln is down to 10 kW and 1 kg.
        var down = new DateTime(2026, 11, 19);
        kiln.Power(down.AddDays(-7), down, 900, 150, minutes: 15);
        await kiln.Scene.Run<WatchMeters>();
        var proposal = new
        {
            fromAt = "2026-11-18T08:00:00+08:00",
            untilAt = "2026-11-20T00:00:00+08:00",
            reason = "区域联动",
            level = "yellow",
        };
        var id = (await engineer.PostAsJsonAsync("/api/episodes", proposal).Done()).Id();
        var episode = $"/api/episodes/{id}";
        (await leader.Box("todo")).ShouldContain(id);
        All(await nobody.GetAsync("/api/public/forecast").Done(), "warnings").ShouldBeEmpty();
        (await county.Take(episode, "approve").Code()).ShouldBe("guest-watches");
        await Take("approve", new { });
        (await leader.GetAsync("/api/alert-modes").Done()).Each("items", "state").ShouldBe(["on"]);
        host.Clock.SetBeijing(2026, 11, 19, 0);
        (await leader.Take(episode, "lower", new { level = "red", reason = "误选" }).Code()).ShouldBe("episode-direction");
        await Take("raise", new { level = "red", reason = "加重" });
        await Take("lower", new { level = "orange", reason = "复核" });
        using var countyEngineer = await host.As(Role.MonitoringEngineer, "611002");
        var second = proposal with { fromAt = "2026-11-19T01:00:00+08:00" };
        (await countyEngineer.PostAsJsonAsync("/api/episodes", second).Code()).ShouldBe("episode-overlap");
        using var plant = await kiln.Scene.Enterprise();
        var bound = All(await plant.GetAsync("/api/control-orders?state=inForce").Done(), "items").Single().Id();
        await plant.PostAsync($"/api/control-orders/{bound}/receive", null).Done();
        (await plant.Box("todo")).ShouldNotContain(bound);
        await Take("extend", new { untilAt = "2026-11-22T00:00:00+08:00", reason = "持续" });
        (await plant.Box("todo")).ShouldContain(bound);
        var told = await host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Outbox.Where(row => row.Content.Contains(Episode.OrderedMessageKind)).ToListAsync()
        );
        told.Select(row => JsonSerializer.Deserialize<JsonElement>(row.Content))
            .Where(notice => notice.Text("enterpriseId") == kiln.Scene.EnterpriseId)
            .Select(notice => notice.Text("level"))
            .ShouldBe(["yellow", "red", "orange", "orange"], ignoreOrder: true);
        (await nobody.GetAsync("/api/public/forecast").Done()).Each("warnings", "level").ShouldBe(["orange"]);
        All(await leader.GetAsync("/api/control-orders?state=inForce").Done(), "items")
            .Select(order => BeijingTime.DayOf(order.GetProperty("toAt").GetDateTimeOffset()).Day)
            .ShouldBe([22, 22]);

        host.Clock.SetBeijing(2026, 11, 20, 0);
        kiln.Power(down, down.AddDays(1), 10, 0, minutes: 15);
        for (var hour = 0; hour < 72; hour++)
            kiln.Scene.Hour(hour % 24, $"a34013:Avg=20,ZsAvg=20,Cou={(hour < 48 ? 10 : 1)};a21026:Avg=20,ZsAvg=20;a19001:Avg=10", day: 17 + hour / 24);
        await Take("end", new { reason = "好转" });
        host.Clock.SetBeijing(2026, 11, 20, 3);
        await Run<AssessOrders>();
        await Run<CloseAmounts>();
        var effect = await leader.GetAsync($"{episode}/effect").Done();
        All(effect, "orders")
            .Select(order => (order.Text("enterpriseId") == bricks, order.Text("level"), order.Text("measure"), order.Text("result")))
            .ShouldBe(
                [(false, "yellow", "限产至50%", "notExecuted"), (false, "orange", "停产", "executed"), (true, "orange", "限产至70%", null!)],
                ignoreOrder: true
            );
        var dust = All(effect, "pollutants")[0];
        // Approved at ten: 14 hours of 120 kg a day, then a day of 270. Measured: 38 hours of 10 kg against 14 of 10 and 24 of 1.
        (Number(dust, "planned"), Number(All(dust, "plants")[0], "usual"), Number(All(dust, "plants")[0], "emitted")).ShouldBe((340, 380, 164));
        var own = await county.GetAsync($"{episode}/effect").Done();
        own.Each("orders", "enterpriseName").ShouldBe(["预警砖厂"]);
        Number(All(own, "pollutants")[0], "planned").ShouldBe(30);
        Number(await leader.GetAsync("/api/control-orders?state=inForce").Done(), "total").ShouldBe(0);
        (await leader.GetAsync("/api/alert-modes").Done()).Each("items", "state").ShouldBe(["lifted"]);
        All(await nobody.GetAsync("/api/public/forecast").Done(), "warnings").ShouldBeEmpty();

        var later = proposal with { fromAt = "2026-11-20T06:00:00+08:00", untilAt = "2026-11-20T18:00:00+08:00" };
        episode = $"/api/episodes/{(await engineer.PostAsJsonAsync("/api/episodes", later).Done()).Id()}";
        await Take("approve", new { });
        host.Clock.SetBeijing(2026, 11, 20, 19);
        await Run<WatchEpisodes>();
        (await leader.GetAsync(episode).Done()).GetProperty("thing").Text("state").ShouldBe("ended");

        // A county is first, another has asked; then the city starts. The kiln is never under two orders.
        var night = proposal with { fromAt = "2026-11-20T19:00:00+08:00", untilAt = "2026-11-22T00:00:00+08:00" };
        using var otherEngineer = await host.As(Role.MonitoringEngineer, "611021");
        var (early, waiting) = (await Proposed(countyEngineer, "orange"), await Proposed(otherEngineer, "yellow"));
        episode = early;
        await Take("approve", new { });
        host.Clock.SetBeijing(2026, 11, 20, 21);
        var city = await Proposed(engineer, "yellow");
        (await leader.Take(city, "approve").Code()).ShouldBe("episode-higher-below");
        await Take("lower", new { level = "yellow", reason = "随市级" });
        host.Clock.SetBeijing(2026, 11, 20, 22);
        episode = city;
        await Take("approve", new { });
        (await leader.GetAsync(early).Done()).GetProperty("thing").Text("state").ShouldBe("ended");
        (await plant.GetAsync("/api/control-orders?state=inForce").Done())
            .Each("items", "id")
            .ShouldBe((await leader.GetAsync($"{city}/effect").Done()).Each("orders", "orderId"));
        (await nobody.GetAsync("/api/public/forecast").Done()).Each("warnings", "areaName").ShouldBe(["商洛市"]);
        (await leader.GetAsync("/api/alert-modes").Done()).Each("items", "state").Count(state => state == "on").ShouldBe(1);
        (await county.Take(waiting, "approve").Code()).ShouldBe("episode-overlap");
        await Take("end", new { reason = "好转" });

        // Both are approved at the same instant: whoever is second sees the first.
        night = night with { fromAt = "2026-11-23T00:00:00+08:00", untilAt = "2026-11-24T00:00:00+08:00" };
        string[] both = [await Proposed(countyEngineer, "orange"), await Proposed(engineer, "yellow")];
        var answers = await Task.WhenAll(both.Select(each => leader.Take(each, "approve")));
        (await Task.FromResult(answers.Single(answer => !answer.IsSuccessStatusCode)).Code()).ShouldBeOneOf("episode-overlap", "episode-higher-below");

        // Six hours in common would cost the county its three days.
        night = night with { fromAt = "2026-11-25T00:00:00+08:00", untilAt = "2026-11-28T00:00:00+08:00" };
        await leader.Take(await Proposed(countyEngineer, "yellow"), "approve").Done();
        night = night with { fromAt = "2026-11-24T06:00:00+08:00", untilAt = "2026-11-25T06:00:00+08:00" };
        city = await Proposed(engineer, "yellow");
        (await leader.Take(city, "approve").Code()).ShouldBe("episode-later-below");
        await leader.Take(city, "decline", new { reason = "改期" }).Done();
        await host.DeliverEvents();

        // A 补录 of the city around the county's days binds the kiln before and after them, and an extension lengthens only the last.
        host.Clock.SetBeijing(2026, 11, 28, 12);
        await Run<WatchEpisodes>();
        var recorded = new
        {
            fromAt = "2026-11-24T12:00:00+08:00",
            untilAt = "2026-11-29T00:00:00+08:00",
            reason = "省里通知",
            level = "yellow",
            recorded = true,
        };
        episode = $"/api/episodes/{(await engineer.PostAsJsonAsync("/api/episodes", recorded).Done()).Id()}";
        await Take("approve", new { });
        await Take("extend", new { untilAt = "2026-11-30T00:00:00+08:00", reason = "持续" });
        (await host.InScope(all => all.GetRequiredService<MonitoringDb>().Set<ControlOrder>().ToListAsync()))
            .Where(order => order.FromAt >= BeijingTime.StartOf(new(2026, 11, 24)))
            .Select(order => $"{BeijingTime.ClockOf(order.FromAt):dd HH} to {BeijingTime.ClockOf(order.ToAt):dd HH}")
            .ShouldBe(["24 12 to 25 00", "25 00 to 28 00", "28 00 to 30 00"], ignoreOrder: true);

        // The feed of a county tells the episodes of its city, and none of its neighbour.
        await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
        var moved = (await county.GetAsync("/api/changes/things").Done()).Each("changes", "id");
        moved.Count(each => each == episode.Split('/')[^1]).ShouldBe(3);
        moved.ShouldNotContain(early.Split('/')[^1]);

        async Task<string> Proposed(HttpClient by, string level) =>
            $"/api/episodes/{(await by.PostAsJsonAsync("/api/episodes", night with { level = level }).Done()).Id()}";

        async Task Take(string act, object body)
        {
            await leader.Take(episode, act, body).Done();
            await host.DeliverEvents();
        }
    }
}

[Trait("run", "quick")]
public sealed class ForecastOnSqlite(SqliteHost host) : ForecastTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ForecastOnPostgres(PostgresHost host) : ForecastTests(host), IClassFixture<PostgresHost>;
