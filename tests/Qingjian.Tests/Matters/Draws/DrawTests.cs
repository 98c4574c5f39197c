using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Evidence.Draws;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Draws;

/// <summary>双随机 from the sealed lists to the file with which a stranger draws again.</summary>
[Drives(typeof(PrepareDraw), typeof(EnterValue), typeof(RunDraw), typeof(SendDrawn), typeof(VoidDraw), typeof(WatchDraws), typeof(FindNobodyIn))]
public abstract class DrawTests(HostFixture host)
{
    [Fact]
    public async Task A_stranger_draws_again_what_two_persons_drew()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var engineer = await host.Engineer();
        var firms = new List<string>();
        for (var n = 0; n < 6; n++)
            firms.Add(await engineer.NewEnterprise($"抽查{n}厂"));
        using var lead = await scene.Lead();
        using var leader = await host.As(Role.BureauLeader, "611000");
        using var stranger = host.Anonymous();
        using var firm = await host.As(Role.Enterprise, "611002", firms[0]);

        var proposal = await lead.GetAsync("/api/draws/proposal").Done();
        var key = proposal.GetProperty("quotas").EnumerateArray().Single(quota => quota.Text("code") == "key");
        (key.GetProperty("objects").GetInt32(), key.GetProperty("least").GetInt32()).ShouldBe((6, 1));
        proposal.GetProperty("leftOut").EnumerateArray().Select(each => each.Text("name")).ShouldBe(["赵过期", "钱无证"], ignoreOrder: true);

        (await Prepare(lead, "2026-11-18").Refused()).Problem.Text("code").ShouldBe("draw-value-known");
        (await Prepare(lead, "2026-11-20", 8).Refused()).Problem.Text("code").ShouldBe("draw-count");
        var id = (await Prepare(lead, "2026-11-20").Done()).Id();
        (await Act(lead, id, "enter", "04 11 17").Refused()).Problem.Text("code").ShouldBe("draw-value-unknown");
        host.Clock.SetBeijing(2026, 11, 20, 21);
        await Act(lead, id, "enter", " ０４ 11　17\t").Done();
        // The second person cannot copy what the first one typed.
        foreach (var path in new[] { $"/api/draws/{id}", "/api/draws", $"/api/public/draws/{id}" })
            (await leader.GetStringAsync(path)).ShouldNotContain("04 11 17", customMessage: path);
        (await Act(lead, id, "draw", "04 11 17").Refused()).Problem.Text("code").ShouldBe("draw-same-person");
        (await Act(leader, id, "draw", "04 11 18").Refused()).Problem.Text("code").ShouldBe("draw-value-differs");
        await Act(leader, id, "draw", "04 11 17").Done();

        var picks = (await lead.GetAsync($"/api/draws/{id}/lists").Done()).GetProperty("picks").EnumerateArray().ToList();
        picks.Count.ShouldBe(4);
        picks.ShouldAllBe(pick => pick.GetProperty("inspectors").GetArrayLength() == 2 && pick.Text("result") == "尚未检查");

        // Until the last visit nothing tells a firm that it was drawn.
        var shown = await stranger.GetStringAsync($"/api/public/draws/{id}");
        shown.ShouldNotContain("抽查0厂");
        shown.ShouldContain("04 11 17");
        (await stranger.GetAsync($"/api/public/draws/{id}/file")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        foreach (var path in new[] { $"/api/sources/{firms[0]}/history", "/api/inbox" })
            (await firm.GetStringAsync(path)).ShouldNotContain("抽中");
        await Watch();
        (await stranger.GetAsync($"/api/public/draws/{id}").Done()).GetProperty("picks").GetArrayLength().ShouldBe(0);

        // The inspectors drawn go to all of them at once; who cannot is named.
        var first = picks[0].Text("taskId");
        (await lead.GetAsync($"/api/tasks/{first}/officers").Done())
            .GetProperty("drawn")
            .EnumerateArray()
            .Select(each => each.GetString())
            .ShouldBe([scene.Wang, scene.Li], ignoreOrder: true);
        (await lead.GetAsync($"/api/tasks/{first}").Done())
            .GetProperty("drawn")
            .EnumerateArray()
            .Select(each => each.Text("name"))
            .ShouldBe(picks[0].GetProperty("inspectors").EnumerateArray().Select(each => each.GetString()!));
        (await lead.PostAsJsonAsync($"/api/draws/{id}/send", new { visitOn = "2026-11-01" }).Refused()).Problem.Text("code").ShouldBe("visit-past");
        (await lead.PostAsJsonAsync($"/api/draws/{id}/send", new { visitOn = "2026-11-27", perDay = 3 }).Done()).GetProperty("count").GetInt32().ShouldBe(4);
        // The fourth waits over the weekend.
        var days = await Task.WhenAll(picks.Select(async pick => (await lead.GetAsync($"/api/tasks/{pick.Text("taskId")}").Done()).Text("visitOn")));
        days.Order().ShouldBe(["2026-11-27", "2026-11-27", "2026-11-27", "2026-11-30"]);
        var sent = await lead.GetAsync($"/api/draws/{id}/lists").Done();
        sent.GetProperty("picks").EnumerateArray().Select(pick => pick.Text("visitOn")).ShouldBe(days);
        sent.Text("nextWorkday").ShouldBe("2026-11-23");
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var (told, withheld) = (await lead.Read($"/api/draws/{id}/progress"), await wang.Read($"/api/draws/{id}/progress"));
        told.GetProperty("days").EnumerateArray().Single(day => day.Text("on") == "2026-11-27").GetProperty("planned").GetInt32().ShouldBe(3);
        withheld.GetProperty("days").EnumerateArray().Select(day => day.GetProperty("planned").ValueKind).Distinct().ShouldBe([JsonValueKind.Null]);
        told.GetProperty("tasks").EnumerateArray().Select(task => task.GetProperty("unsigned").GetBoolean()).ShouldBe([true, true, true, true]);
        withheld.GetProperty("reach").ValueKind.ShouldBe(JsonValueKind.Null);
        foreach (var pick in picks)
        {
            var task = $"/api/tasks/{pick.Text("taskId")}";
            await MattersScene.Post(wang, $"{task}/return", new { version = 2, reason = "当天道路中断" });
            await MattersScene.Post(lead, $"{task}/dismiss", new { version = 3, reason = "企业已经搬离" });
        }
        await Watch();

        var published = await stranger.GetAsync($"/api/public/draws/{id}").Done();
        published.GetProperty("picks").EnumerateArray().Select(pick => pick.Text("name")).ShouldBe(picks.Select(pick => pick.Text("name")));
        DrawFile.Read(await stranger.GetStringAsync($"/api/public/draws/{id}/file")).Check().ShouldBe(new DrawCheck(true, true, 4, 4, 4));

        // Whoever was drawn rests for the year while there are others.
        var next = await lead.GetAsync("/api/draws/proposal").Done();
        next.GetProperty("quotas").EnumerateArray().Single(quota => quota.Text("code") == "key").GetProperty("objects").GetInt32().ShouldBe(3);
        next.GetProperty("leftOut").EnumerateArray().Count(each => each.Text("reason") == "本年度已抽中").ShouldBe(3);
        // Visits that were called off fill no quota.
        next.GetProperty("quotas").EnumerateArray().Single(quota => quota.Text("code") == "key").GetProperty("least").GetInt32().ShouldBeGreaterThan(0);

        // One is given up before it was drawn, another is not finished on its last day.
        var given = (await Prepare(lead, "2026-11-21", 1).Done()).Id();
        await lead.PostAsJsonAsync($"/api/draws/{given}/void", new { version = 1, reason = "公开随机数停止发布" }).Done();
        (await stranger.GetStringAsync($"/api/public/draws/{given}")).ShouldContain("公开随机数停止发布");
        var late = (await Prepare(lead, "2026-11-21", 1).Done()).Id();
        host.Clock.SetBeijing(2026, 11, 21, 21);
        await Act(leader, late, "enter", "1").Done();
        await lead.PostAsJsonAsync($"/api/draws/{late}/retype", new { version = 2, reason = "录错" }).Done();
        await Act(leader, late, "enter", "2").Done();
        await Act(lead, late, "draw", "2").Done();
        host.Clock.SetBeijing(2027, 1, 1, 1);
        await Watch();
        var unfinished = await stranger.GetAsync($"/api/public/draws/{late}").Done();
        (unfinished.GetProperty("draw").Text("state"), unfinished.GetProperty("picks").GetArrayLength()).ShouldBe(("drawn", 0));
        unfinished.GetProperty("pending").GetInt32().ShouldBeGreaterThan(0);
        (await stranger.GetAsync($"/api/public/draws/{late}/file")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await TheOnlyTwoInspectorsGoAgain(lead, leader, wang, firms[0]);
    }

    // In the new year all six are drawn, four of them for the second time. One has nobody to go there, and at another nobody opens.
    private async Task TheOnlyTwoInspectorsGoAgain(HttpClient lead, HttpClient leader, HttpClient wang, string related)
    {
        await wang.PostAsJsonAsync("/api/recusals", new { enterpriseId = related, reason = "近亲属在该单位任职" }).Done();
        (await lead.Read("/api/draws/proposal")).Each("unstaffed", "name").ShouldBe(["抽查0厂"]);
        var id = (await Prepare(lead, "2027-01-04", 6, "2027-03-31").Done()).Id();
        var at = $"/api/draws/{id}";
        host.Clock.SetBeijing(2027, 1, 4, 10);
        await Act(lead, id, "enter", "3").Done();
        await Act(leader, id, "draw", "3").Done();
        var progress = await lead.Read($"{at}/progress");
        progress.Each("causes", "remedy").ShouldBe(["send", "byHand"]);
        var visits = progress.GetProperty("tasks").EnumerateArray().ToLookup(each => each.GetProperty("crew").GetArrayLength());
        visits[0].ShouldHaveSingleItem().Text("unstaffed").ShouldBe("封存的名录库中能在当地执法的有2人；王执法申报回避");
        (await lead.Read($"{at}/recomputed")).GetProperty("right").GetBoolean().ShouldBeTrue();

        var shut = visits[2].First().Id();
        foreach (var day in new[] { 5, 6 })
        {
            await lead.PostAsJsonAsync(
                    $"{at}/send",
                    new
                    {
                        visitOn = new DateOnly(2027, 1, day),
                        perDay = 9,
                        spread = true,
                    }
                )
                .Done();
            await wang.Take($"/api/tasks/{shut}", "accept").Done();
            (await wang.Take($"/api/tasks/{shut}", "nobody-in", new { reason = "大门上锁" }).Code()).ShouldBe("visit-to-come");
            host.Clock.SetBeijing(2027, 1, day, 10);
            await wang.Take($"/api/tasks/{shut}", "nobody-in", new { reason = "大门上锁" }).Done();
        }
        progress = await lead.Read($"{at}/progress");
        var tried = progress.GetProperty("tasks").EnumerateArray().Single(each => each.Id() == shut).GetProperty("nobodyInOn");
        tried.EnumerateArray().Select(day => day.GetString()).ShouldBe(["2027-01-05", "2027-01-06"]);
        progress.GetProperty("all").GetProperty("done").GetInt32().ShouldBe(0);
    }

    private static Task<HttpResponseMessage> Prepare(HttpClient who, string valueOn, int key = 3, string publishBy = "2026-12-31") =>
        who.PostAsJsonAsync(
            "/api/draws",
            new
            {
                valueName = "演示彩票第079期开奖号码",
                valueOn,
                publishBy,
                counts = new { key },
            }
        );

    private static async Task<HttpResponseMessage> Act(HttpClient who, string id, string act, string value) =>
        await who.PostAsJsonAsync(
            $"/api/draws/{id}/{act}",
            new { version = (await who.GetFromJsonAsync<JsonElement>($"/api/draws/{id}")).GetProperty("version").GetInt64(), value }
        );

    private Task<bool> Watch() =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<WatchDraws>().Run(default);
            return true;
        });
}

[Trait("run", "full")]
public sealed class DrawOnSqlite(SqliteHost host) : DrawTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class DrawOnPostgres(PostgresHost host) : DrawTests(host), IClassFixture<PostgresHost>;

public sealed class DrawRatioTests
{
    [Fact]
    public void The_least_numbers_are_those_of_the_worked_examples()
    {
        using var file = JsonDocument.Parse(File.ReadAllText(Path.Combine(HostFixture.Repository, "law", "draw-ratios", "2016-01-01.json")));
        foreach (var example in file.RootElement.GetProperty("examples").EnumerateArray())
        {
            var ratio = file.RootElement.GetProperty("classes").EnumerateArray().Single(each => each.Text("code") == example.Text("class"));
            var share = ratio.GetProperty(example.Text("level"));
            new Ratio(
                share.TryGetProperty("quarter_percent", out var percent) ? percent.GetDecimal() : null,
                share.TryGetProperty("per_inspector_year", out var each) ? each.GetInt32() : null
            )
                .MinimumToDraw(example.GetProperty("objects").GetInt32(), example.GetProperty("inspectors").GetInt32())
                .ShouldBe(example.GetProperty("least").GetInt32(), example.ToString());
        }
    }
}
