using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient;
using Qingjian.Ambient.Appraisal.Plans;
using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Ambient.Sites;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Staff.Equipment;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Ambient.Laboratories;

// Plans, blind samples, audits and the score sheet of the counties.
public abstract partial class LaboratoryTests
{
    [Fact]
    public async Task Counties_are_scored_by_plan_blind_samples_and_audits_and_a_concluded_sheet_stays_as_it_was()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var city = await host.As(Role.MonitoringEngineer);
        using var organiser = await host.As(Role.SupervisionOfficer);
        using var head = await host.As(Role.BureauLeader);
        using var county = await host.As(Role.MonitoringEngineer, "611002");
        string[] stations =
        [
            await host.Station(city, "商州站", "611002"),
            await host.Station(city, "洛南站", "611021"),
            await host.Station(city, "丹凤站", "611022"),
        ];

        // By hand from August on, two factors: 6 are due, 4 came. Each fourth hour of November: 104 are over, 78 came.
        var siteId = await county.Section("P1", "611002");
        await Values("sample", Row("08-03", "w21003", "w21011"), Row("08-20", "w21003"), Row("09-30", "w21003"), Row("11-02", "w21003"));
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<AmbientDb>();
            var undetected = new ValueEntry(
                ValueWay.File,
                "测试",
                db.Now,
                "",
                new Dictionary<string, SiteValue> { ["w21011"] = new(null, "ND", ValueFlaw.Undetected) }
            );
            var site = (await db.Sites.FindAsync(siteId))!;
            await services
                .GetRequiredService<ValueGate>()
                .Admit(site, SitePeriod.Sample, [(new(2026, 10, 1, 0, 0, 0, TimeSpan.FromHours(8)), undetected)], default);
            await db.Commit(new AuditRecord("site.values", "site", siteId, "测试"), default);
            return true;
        });
        var november = new DateTimeOffset(2026, 11, 1, 0, 0, 0, TimeSpan.FromHours(8));
        await Values("hour", [.. Enumerable.Range(0, 156).Select(turn => new { at = november.AddHours(2 * turn), values = new { w21003 = 0.3 } })]);
        var plan = await county.Open("/api/monitoring-plans", new { division = "611002", year = 2026 });
        (await county.PostAsJsonAsync("/api/monitoring-plans", new { division = "611021", year = 2026 }).Code()).ShouldBe("monitoring-plan-county");
        // Who passed that question at the same moment as another is stopped by the store: by an index, or by a key.
        (
            await Second(
                new MonitoringPlan
                {
                    Id = NewId.Make(),
                    Division = "611002",
                    County = "商州区",
                    Year = 2026,
                }
            )
        ).ShouldBe(409);
        (
            await Second(
                new Laboratory
                {
                    Id = stations[0],
                    Division = "611002",
                    Name = "商州站",
                }
            )
        ).ShouldBe(409);
        await Plan("monthly", 8, "w21003", "w21011");
        await Plan("fourHourly", 11, "w21003");
        await Plan("quarterly", 5, "w21011");
        (await head.Read($"{plan}/completion")).Lines("lines", "done", "due").ShouldBe(["4 6", "1 2", "78 104"]);
        await county.Take(plan, "submit").Done();
        await head.Take(plan, "send-back", Why).Done();
        await county.Take(plan, "drop-site", new { siteId, pace = "quarterly" }).Done();
        await county.Take(plan, "submit").Done();
        await head.Take(plan, "approve").Done();
        using var countyHead = await host.As(Role.BureauLeader, "611002");
        (await countyHead.Take(plan, "send-back", Why).Code()).ShouldBe("monitoring-plan-approved");

        var byZ = await Round(null, 0.0413m);
        (await organiser.Take(byZ, "answer", new { laboratoryId = stations[0], value = 1 }).Code()).ShouldBe("blind-organiser");
        (await county.Take(byZ, "answer", new { laboratoryId = stations[1], value = 1 }).Code()).ShouldBe("blind-station");
        (await county.Box("todo")).ShouldContain(byZ.Last());
        await Answer(county, byZ, 0, 1.3172m);
        await Answer(city, byZ, 1, 1.1108m);
        foreach (var path in new[] { byZ, "/api/blind-rounds", "/api/blind-rounds/export?format=csv" })
            (await city.GetStringAsync(path)).ShouldNotMatch(@"1\.2346|1\.3172|1\.1108|0\.0413");
        (await organiser.Take(byZ, "close").Code()).ShouldBe("blind-waiting");
        await Answer(city, byZ, 2, 1.3585m);
        (await county.Take(byZ, "close").Code()).ShouldBe("guest-watches");
        await organiser.Take(byZ, "close").Done();
        (await county.Thing(byZ)).Lines("answers", "score", "verdict").ShouldBe(["2 satisfactory", "-3 questionable", "3 unsatisfactory"]);
        var byTolerance = await Round(10, null);
        await Answer(county, byTolerance, 0, 1.35807m);
        await Answer(city, byTolerance, 1, 1.35806m);
        await head.Take(await Round(5, null), "void", Why).Done();

        (await county.PostAsJsonAsync("/api/station-audits", Audit(0)).Code()).ShouldBe("station-audit-own");
        var audit = await organiser.Open("/api/station-audits", Audit(0));
        await organiser.Take(audit, "find", new { severity = "serious", text = "标准物质过期" }).Done();
        await organiser.Take(audit, "find", new { severity = "ordinary", text = "没有记录室温" }).Done();
        (await organiser.Take(audit, "tell").Code()).ShouldBe("station-audit-due");
        await organiser.Take(audit, "tell", new { due = "2026-12-01" }).Done();
        // A file of the city opens for the county through a list of files, and not because its id was typed.
        var (typed, attached) = (await city.Stored("别的.txt", "别的"u8.ToArray()), await city.Stored("证书.txt", "证书"u8.ToArray()));
        await county.Take(audit, "mend", new { text = typed }).Done();
        await organiser.Take(audit, "send-back", Why).Done();
        await city.Take(audit, "mend", new { text = $"见[\"{typed}\",\"{typed}\"]", fileIds = new[] { attached } }).Done();
        (await county.GetAsync($"/api/files/{typed}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await county.GetAsync($"/api/files/{attached}")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await county.Take(audit, "confirm").Code()).ShouldBe("station-audit-auditor");
        await organiser.Take(audit, "send-back", Why).Done();
        await county.Take(audit, "mend", new { text = "已经更换，并且补记" }).Done();
        await organiser.Take(audit, "confirm").Done();
        await organiser.Take(await organiser.Open("/api/station-audits", Audit(1)), "tell").Done();
        await organiser.Take(await organiser.Open("/api/station-audits", Audit(2)), "cancel", Why).Done();

        // 35 × 4/6 + 25 × 75/95 + 25 × 1/1 + 15 × 0.7 = 78.57; the others have figures that weigh 40 and 25.
        (await head.Read("/api/monitoring-appraisals/sheet"))
            .Lines("counties", "name", "points", "weight")[..3]
            .ShouldBe(["商州区 78.6 100", "洛南县 - 40", "丹凤县 - 25"]);

        // Two days on 114 are over, and the second round is closed: 35 × 4/6 + 25 × 78/114/0.95 + 25 × 1/2 + 10.5 = 64.34.
        host.Clock.SetBeijing(2026, 11, 20, 0);
        (await city.Take(byTolerance, "answer", new { laboratoryId = stations[2], value = 1 }).Code()).ShouldBe("blind-late");
        await organiser.Take(byTolerance, "close").Done();
        (await head.Thing(byTolerance)).Lines("answers", "verdict").ShouldBe(["unsatisfactory", "satisfactory", "unanswered"]);

        // Without automatic sites: (35 × 1/1 + 25 × 1/2 + 15) of 75 = 83.33.
        siteId = await city.Section("P2", "611021");
        await city.PostAsJsonAsync($"/api/sites/{siteId}/values", new { period = "sample", rows = new[] { Row("06-30", "w21003") } }).Done();
        plan = await city.Open("/api/monitoring-plans", new { division = "611021", year = 2026 });
        await city.Take(
                plan,
                "plan-site",
                new
                {
                    siteId,
                    pace = "halfYearly",
                    factors = new[] { "w21003" },
                }
            )
            .Done();
        await city.Take(plan, "submit").Done();
        await head.Take(plan, "approve").Done();
        var appraisal = await organiser.Open("/api/monitoring-appraisals", new { year = 2026 });
        (await organiser.PostAsJsonAsync("/api/monitoring-appraisals", new { year = 2026 }).Code()).ShouldBe("appraisal-known");
        (await county.GetAsync(appraisal)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await head.Take(appraisal, "conclude", new { conclusion = "同意通报" }).Done();
        host.Clock.SetBeijing(2027, 1, 5);
        var kept = (await county.Thing(appraisal)).GetProperty("sheet");
        kept.Lines("counties", "rank", "name", "points")[..3].ShouldBe(["1 洛南县 83.3", "2 商州区 64.3", "- 丹凤县 -"]);
        kept.GetProperty("counties")[1].GetProperty("figures")[1].Lines("rows", "title", "part", "whole").ShouldBe(["断面P1 78 114"]);
        (await county.GetStringAsync($"{appraisal}/export?format=csv")).ShouldContain("1,洛南县,83.3,75,100,无数据,50,100");
        (await county.Read("/api/monitoring-appraisals/sheet?year=2026")).Lines("counties", "rank", "name").ShouldBe(["- 商州区"]);
        await head.Take(appraisal, "withdraw", Why).Done();
        await organiser.Open("/api/monitoring-appraisals", new { year = 2026 });

        static object Row(string day, params string[] codes) => new { at = $"2026-{day}T00:00:00+08:00", values = codes.ToDictionary(code => code, _ => 0.1) };

        Task<int> Second(object row) =>
            host.InScope(async services =>
            {
                var (db, http) = (services.GetRequiredService<AmbientDb>(), new DefaultHttpContext { RequestServices = services });
                db.Add(row);
                if (row is MonitoringPlan again)
                    services.GetRequiredService<Workflow<MonitoringPlan>>().AddNew(again, "begin", "测试");
                var stopped = await Should.ThrowAsync<DbUpdateException>(() => db.Commit(new AuditRecord("test.second", "test", "test", "测试"), default));
                await ActivatorUtilities.CreateInstance<UnhandledErrors>(services).TryHandleAsync(http, stopped, default);
                return http.Response.StatusCode;
            });

        Task<JsonElement> Values(string period, params object[] rows) => county.PostAsJsonAsync($"/api/sites/{siteId}/values", new { period, rows }).Done();

        Task<JsonElement> Plan(string pace, int firstMonth, params string[] factors) =>
            county
                .Take(
                    plan,
                    "plan-site",
                    new
                    {
                        siteId,
                        pace,
                        factors,
                        firstMonth,
                    }
                )
                .Done();

        Task<string> Round(decimal? tolerance, decimal? sigma) =>
            organiser.Open(
                "/api/blind-rounds",
                new
                {
                    title = "盲样",
                    item = "氨氮",
                    unit = "mg/L",
                    trueValue = 1.2346m,
                    due = "2026-11-19",
                    tolerance,
                    sigma,
                }
            );

        Task<JsonElement> Answer(HttpClient who, string round, int station, decimal value) =>
            who.Take(round, "answer", new { laboratoryId = stations[station], value }).Done();

        object Audit(int station) =>
            new
            {
                laboratoryId = stations[station],
                day = "2026-11-17",
                scope = "原始记录",
            };
    }
}
