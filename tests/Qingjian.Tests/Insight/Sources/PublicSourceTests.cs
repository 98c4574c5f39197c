using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight;
using Qingjian.Insight.Disclosure;
using Qingjian.Insight.Sources;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Sources;

[Drives(typeof(RaiseDoubt), typeof(AnswerDoubt))]
public abstract class PublicSourceTests(HostFixture host)
{
    [Fact]
    public async Task The_last_hour_that_came_is_shown_when_the_logger_has_missed_the_next()
    {
        var (late, silent) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host));
        late.Dust(5, 12);
        await late.Judge();
        // The public list is kept for a minute, so each test reads it at a time of its own.
        host.Clock.SetBeijing(2026, 11, 18, 10, 5);
        using var nobody = host.Anonymous();

        var outlet = await Outlet(late);
        outlet.GetProperty("values")[0].GetProperty("value").GetDecimal().ShouldBe(12m);
        outlet.Text("note").ShouldBe("此后的小时数据尚未收到");
        outlet = await Outlet(silent);
        (outlet.GetProperty("values").GetArrayLength(), outlet.Text("note")).ShouldBe((0, "该时段没有数据"));

        async Task<System.Text.Json.JsonElement> Outlet(SupervisionScene scene) =>
            (await nobody.Read($"/api/public/sources/{scene.EnterpriseId}")).GetProperty("figures").GetProperty("outlets")[0];
    }

    [Fact]
    public async Task Anybody_sees_what_an_enterprise_emits_says_what_is_wrong_and_reads_the_answer()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 12);
        scene.Dust(9, 45);
        await scene.Judge();
        using var nobody = host.Anonymous();
        var path = $"/api/public/sources/{scene.EnterpriseId}";
        var page = await nobody.GetAsync(path).Done();
        var outlet = page.GetProperty("figures").GetProperty("outlets").EnumerateArray().ShouldHaveSingleItem();
        var dust = outlet.GetProperty("values").EnumerateArray().First();
        (dust.Text("name"), dust.GetProperty("value").GetDecimal(), dust.GetProperty("limit").GetDecimal()).ShouldBe(("烟尘", 45m, 30m));
        page.GetProperty("figures").GetProperty("days").GetArrayLength().ShouldBe(30);
        page.ToString().ShouldNotContain(scene.Mn);
        var words = $"{page.Text("industryName")[..2]} {page.Text("name")[..4]}";
        (await nobody.GetAsync($"/api/public/sources?q={Uri.EscapeDataString(words)}").Done()).GetProperty("total").GetInt32().ShouldBeGreaterThan(0);
        (await nobody.GetAsync("/api/public/sources/unknown")).StatusCode.ShouldBe(System.Net.HttpStatusCode.NotFound);

        (
            await nobody
                .PostAsJsonAsync(
                    "/api/public/doubts",
                    new
                    {
                        enterpriseId = scene.EnterpriseId,
                        figure = "颗粒物",
                        text = " ",
                    }
                )
                .Refused()
        ).Status.ShouldBe(422);
        var raised = await nobody
            .PostAsJsonAsync(
                "/api/public/doubts",
                new
                {
                    enterpriseId = scene.EnterpriseId,
                    figure = $"{outlet.Text("name")} 11月18日",
                    text = "当时在检修，电话13800000000",
                }
            )
            .Done();
        // Five working days after Wednesday.
        raised.Text("dueAt").ShouldStartWith("2026-11-25T");
        using var officer = await scene.Officer();
        var doubt = (await officer.GetAsync($"/api/doubts?q={Uri.EscapeDataString("检修")}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .ShouldHaveSingleItem();
        doubt.Text("shown").ShouldContain("烟尘 45mg/m³（限值 30）");
        using var other = await host.As(Role.SupervisionOfficer, "610100");
        (await other.GetAsync($"/api/doubts/{doubt.Id()}").Refused()).Status.ShouldBe(404);
        await officer.PostAsJsonAsync($"/api/doubts/{doubt.Id()}/answer", new { version = 1, answer = "当时校准，数值已更正" }).Done();

        await nobody
            .PostAsJsonAsync(
                "/api/public/doubts",
                new
                {
                    enterpriseId = scene.EnterpriseId,
                    figure = "近 30 天",
                    text = "广告",
                }
            )
            .Done();
        var advert = (await officer.GetAsync("/api/doubts?state=raised").Done()).GetProperty("items")[0].Id();
        await officer.PostAsJsonAsync($"/api/doubts/{advert}/dismiss", new { version = 1, reason = "与数据无关" }).Done();

        var seen = await nobody.GetAsync($"/api/public/doubts/{raised.Text("code").ToLowerInvariant()}").Done();
        (seen.Text("state"), seen.Text("answer")).ShouldBe(("answered", "当时校准，数值已更正"));
        host.Clock.Set(host.Clock.GetUtcNow().AddMinutes(2));
        var after = await nobody.GetAsync(path).Done();
        after.GetProperty("events").EnumerateArray().Select(line => line.Text("say")).ShouldContain("当时校准，数值已更正");
        after.ToString().ShouldNotContain("13800000000");
        XDocument.Parse(await nobody.GetStringAsync($"{path}/feed")).Root!.Name.LocalName.ShouldBe("feed");

        // The list of the month has the days that have ended, and does not tell that an order became a clue.
        using var plant = await scene.Enterprise();
        await scene.Answer(plant).Done();
        await scene.Check(officer, "uphold").Done();
        (await nobody.GetAsync("/api/public/exceedances").Done()).Each("enterprises", "id").ShouldBeEmpty();
        host.Clock.SetBeijing(2026, 12, 1, 9);
        var listed = (await nobody.GetAsync("/api/public/exceedances?month=2026-11").Done()).GetProperty("enterprises").EnumerateArray().ShouldHaveSingleItem();
        (listed.Id(), listed.Text("say")).ShouldBe((scene.EnterpriseId, "烟尘最高45，限值30mg/m³"));
        listed.ToString().ShouldEndWith("\"orders\":1,\"answered\":1,\"closed\":0,\"since\":[]}");
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<InsightDb>();
            db.AddRange(Decision("此前", 17), Decision("此后", 30), Decision("撤回", 30, host.Clock.GetUtcNow()));
            await db.Commit(new AuditRecord("test.decisions", "publication", "three", "公开"), default);
            return 0;
        });
        host.Clock.SetBeijing(2026, 12, 1, 10);
        (await nobody.GetAsync("/api/public/exceedances").Done()).GetProperty("enterprises")[0].Each("since", "title").ShouldBe(["此后"]);
        (await nobody.GetAsync("/api/public/exceedances?month=2020-01").Code()).ShouldBe("exceeding-month");

        // Of an acid discharge the lowest value is the worst.
        var acid = await SupervisionScene.Acidity(host);
        acid.Hour(7, "w01001:Min=5.5,Avg=5.5,Max=5.5;w00000:Avg=10");
        acid.Hour(8, "w01001:Min=3.2,Avg=3.2,Max=3.2;w00000:Avg=10");
        acid.Hour(9, "w01001:Min=9.4,Avg=9.4,Max=9.4;w00000:Avg=10");
        await acid.Judge();
        host.Clock.SetBeijing(2026, 12, 1, 11);
        (await nobody.GetAsync("/api/public/exceedances").Done()).Each("enterprises", "say").ShouldContain("pH值最低3.2，限值6-9");

        // Gas without a limit for the day complies by its hours.
        var clean = await SupervisionScene.Kiln(host);
        clean.Hour(9, "a34013:Avg=90,ZsAvg=90,Flag=C;a21026:Avg=20,ZsAvg=20;a19001:Avg=10");
        await clean.Judge();
        host.Clock.SetBeijing(2026, 12, 1, 12);
        var days = (await nobody.GetAsync($"/api/public/sources/{clean.EnterpriseId}").Done()).GetProperty("figures").GetProperty("days");
        days.EnumerateArray().Single(each => each.Text("state") == "good").Text("say").ShouldEndWith("烟尘没有有效数据");

        PublicDecision Decision(string result, int day, DateTimeOffset? withdrawn = null) =>
            new()
            {
                Id = NewId.Make(),
                Number = result,
                Party = page.Text("name"),
                Cause = "超标",
                Facts = "",
                Place = "",
                Basis = "",
                Result = result,
                Agency = "",
                AreaCode = "611002",
                Sha256 = "",
                DecidedOn = new(2026, 11, day),
                WithdrawnAt = withdrawn,
            };
    }
}

[Trait("run", "quick")]
public sealed class PublicSourceOnSqlite(SqliteHost host) : PublicSourceTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PublicSourceOnPostgres(PostgresHost host) : PublicSourceTests(host), IClassFixture<PostgresHost>;
