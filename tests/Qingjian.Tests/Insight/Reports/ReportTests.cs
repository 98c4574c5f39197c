using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Insight;
using Qingjian.Insight.Reports;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Reports;

/// <summary>A report from real figures through editing and approval to the archive, through HTTP.</summary>
[Drives(
    typeof(ApproveReport),
    typeof(EditReport),
    typeof(FollowData),
    typeof(MakeReport),
    typeof(RecountReport),
    typeof(RedoReport),
    typeof(SendBackReport),
    typeof(SendReport),
    typeof(SubmitReport)
)]
public abstract class ReportTests(HostFixture host)
{
    [Fact]
    public async Task A_month_is_reported_from_what_happened_edited_approved_archived_and_sent()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 35.2m);
        scene.Dust(9, 48m);
        await scene.Judge();
        using var writer = await host.As(Role.SupervisionOfficer, "611002", name: "编制人");
        host.Clock.SetBeijing(2026, 11, 30, 23, 59);
        foreach (var kind in new[] { "daily", "weekly", "monthly" })
            (await writer.PostAsJsonAsync("/api/reports", new { kind, day = "2026-11-30" }).Code()).ShouldBe("period-running");
        host.Clock.SetBeijing(2026, 12, 1, 0);
        var made = await writer.PostAsJsonAsync("/api/reports", new { kind = "monthly", day = "2026-11-18" });
        made.StatusCode.ShouldBe(HttpStatusCode.OK, await made.Content.ReadAsStringAsync());
        var id = (await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString();
        (await (await writer.PostAsJsonAsync("/api/reports", new { kind = "monthly", day = "2026-11-02" })).Content.ReadFromJsonAsync<JsonElement>())
            .GetProperty("code")
            .GetString()
            .ShouldBe("report-exists");
        (await writer.PostAsJsonAsync("/api/reports", new { kind = "daily", day = "2027-01-01" })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (
            await writer.PostAsJsonAsync(
                "/api/reports",
                new
                {
                    kind = "daily",
                    day = "2026-11-18",
                    division = "611000",
                }
            )
        ).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);

        var draft = await Read(writer, id);
        var counted = draft.GetProperty("figures");
        counted.GetProperty("enterprises").EnumerateArray().Select(e => e.GetProperty("id").GetString()).ShouldContain(scene.EnterpriseId);
        var hours = (await writer.GetFromJsonAsync<JsonElement>("/api/verdicts?state=exceeded&period=hour&size=200")).GetProperty("total").GetInt32();
        counted.GetProperty("hoursExceeded").GetInt32().ShouldBe(hours);
        counted
            .GetProperty("orders")
            .GetProperty("issued")
            .GetInt32()
            .ShouldBe(
                (await writer.GetFromJsonAsync<JsonElement>("/api/orders/statistics?from=2026-11-01&to=2026-11-30"))
                    .GetProperty("sum")
                    .GetProperty("issued")
                    .GetInt32()
            );

        (await writer.PostAsJsonAsync($"/api/reports/{id}/recount", new { version = await Version(writer, id) })).StatusCode.ShouldBe(HttpStatusCode.OK);
        var sections = (await Read(writer, id))
            .GetProperty("sections")
            .EnumerateArray()
            .Select(s => new { heading = s.GetProperty("heading").GetString(), text = s.GetProperty("text").GetString() + "已逐一核实。" })
            .ToArray();
        (await writer.PutAsJsonAsync($"/api/reports/{id}", new { version = await Version(writer, id), sections })).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Act(writer, id, "submit")).StatusCode.ShouldBe(HttpStatusCode.OK);
        using var leader = await host.As(Role.BureauLeader, "611002", name: "局长");
        (await leader.GetFromJsonAsync<JsonElement>("/api/inbox?kind=报告")).GetProperty("total").GetInt32().ShouldBeGreaterThan(0);
        (await Act(leader, id, "send-back")).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await Act(leader, id, "send-back", "请补充洛河断面情况")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Act(writer, id, "submit")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Act(leader, id, "approve", "同意")).StatusCode.ShouldBe(HttpStatusCode.OK);

        var bytes = await leader.GetByteArrayAsync($"/api/reports/{id}/docx");
        var digest = Convert.ToHexStringLower(SHA256.HashData(bytes));
        (await Read(leader, id)).GetProperty("docxSha256").GetString().ShouldBe(digest);
        (
            await host.InScope(services => services.GetRequiredService<PlatformDb>().Evidence.CountAsync(row => row.ObjectId == id && row.Sha256 == digest))
        ).ShouldBe(1);
        (await writer.PutAsJsonAsync($"/api/reports/{id}", new { version = await Version(writer, id), sections })).StatusCode.ShouldBe(
            HttpStatusCode.UnprocessableEntity
        );
        (await Act(writer, id, "send")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await leader.GetFromJsonAsync<JsonElement>("/api/reports?state=sent&kind=monthly")).GetProperty("total").GetInt32().ShouldBe(1);
        (await leader.GetAsync("/api/reports/export")).StatusCode.ShouldBe(HttpStatusCode.OK);
        using var elsewhere = await host.As(Role.BureauLeader, "610100");
        (await elsewhere.GetAsync($"/api/reports/{id}/docx")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task A_stored_report_of_an_unfinished_period_says_so_goes_no_further_and_can_be_made_anew()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var writer = await host.As(Role.SupervisionOfficer, "611022");
        using var leader = await host.As(Role.BureauLeader, "611022");
        var id = (await Make().Done()).Id();
        await CountedEarly();
        (await Read(writer, id)).GetProperty("head").Text("title").ShouldContain("截至2026年11月15日");
        (await Act(writer, id, "submit").Code()).ShouldBe("report-partial");
        await writer.PostAsJsonAsync($"/api/reports/{id}/recount", new { version = await Version(writer, id) }).Done();
        await Act(writer, id, "submit").Done();
        await CountedEarly();
        (await Act(leader, id, "approve").Code()).ShouldBe("report-partial");
        await Counted(host.Clock.GetUtcNow());
        await Act(leader, id, "approve").Done();
        (await Make().Code()).ShouldBe("report-exists");
        await CountedEarly();
        (await Act(writer, id, "send").Code()).ShouldBe("report-partial");

        (await Make().Done()).Id().ShouldBe(id);
        var head = (await Read(writer, id)).GetProperty("head");
        head.Text("state").ShouldBe("draft");
        head.Text("title").ShouldNotContain("截至");
        await Act(writer, id, "submit").Done();
        await Act(leader, id, "approve").Done();
        await Act(writer, id, "send").Done();
        (await leader.GetAsync($"/api/reports/{id}/docx")).StatusCode.ShouldBe(HttpStatusCode.OK);

        Task<HttpResponseMessage> Make() => writer.PostAsJsonAsync("/api/reports", new { kind = "weekly", day = "2026-11-10" });

        Task<int> CountedEarly() => Counted(new(2026, 11, 15, 23, 0, 0, TimeSpan.FromHours(8)));

        Task<int> Counted(DateTimeOffset at) =>
            host.InScope(async services =>
            {
                var db = services.GetRequiredService<InsightDb>();
                (await db.Reports.SingleAsync(report => report.Id == id)).MadeAt = at;
                await db.Commit(new AuditRecord("test.seed", "test", id, "测试数据"), default);
                return 0;
            });
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task What_has_ended_is_drafted_once_by_itself_and_follows_late_data_until_a_person_edits_it()
    {
        var scene = await SupervisionScene.Kiln(host);
        host.Clock.SetBeijing(2026, 11, 19, 9);
        await DraftDue();
        await DraftDue();
        using var writer = await host.As(Role.SupervisionOfficer, "611002");
        var before = await Drafted(writer);
        scene.Dust(11, 50m);
        await scene.Judge();
        await DraftDue();
        var after = await Drafted(writer);
        (after.GetProperty("id").GetString(), (await Read(writer, Id(after))).GetProperty("steps").GetArrayLength()).ShouldBe(
            (before.GetProperty("id").GetString(), 2)
        );
        (
            await writer.PutAsJsonAsync(
                $"/api/reports/{Id(after)}",
                new { version = await Version(writer, Id(after)), sections = new[] { new { heading = "总体情况", text = "已核实。" } } }
            )
        ).StatusCode.ShouldBe(HttpStatusCode.OK);
        scene.Dust(12, 50m);
        await scene.Judge();
        await DraftDue();
        (await Read(writer, Id(after))).GetProperty("sections")[0].GetProperty("text").GetString().ShouldBe("已核实。");
        host.Clock.SetBeijing(2026, 11, 18, 10);

        // With settings of its own: the installation's job runs by itself and knows of no area.
        Task<bool> DraftDue() =>
            host.InScope(async services =>
            {
                await new DraftDueReports(
                    services.GetRequiredService<InsightDb>(),
                    services.GetRequiredService<DraftReport>(),
                    Options.Create(new ReportOptions { Divisions = ["611002"] }),
                    services.GetRequiredService<Workflow<Report>>()
                ).Run(default);
                return true;
            });

        static string? Id(JsonElement row) => row.GetProperty("id").GetString();
        static async Task<JsonElement> Drafted(HttpClient client) =>
            (await client.GetFromJsonAsync<JsonElement>("/api/reports?kind=daily&from=2026-11-18&to=2026-11-18"))
                .GetProperty("items")
                .EnumerateArray()
                .Single();
    }

    [Fact]
    public async Task A_report_lies_before_whoever_is_to_act_and_nobody_approves_what_he_made_or_submitted()
    {
        // Two people, each in a post that writes and in one that approves.
        using var maker = await host.As(Role.SupervisionOfficer, "611021", personId: "report-maker");
        using var makerAsLead = await host.As(Role.EnforcementLead, "611021", personId: "report-maker");
        using var submitter = await host.As(Role.MonitoringEngineer, "611021", personId: "report-submitter");
        using var submitterAsLead = await host.As(Role.EnforcementLead, "611021", personId: "report-submitter");
        using var leader = await host.As(Role.BureauLeader, "611021");
        var made = await maker.PostAsJsonAsync("/api/reports", new { kind = "daily", day = "2026-11-17" });
        var id = (await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString();
        (await Boxes(submitter)).ShouldBe(["todo 修改并提交审批"]);
        (await Acts(submitter)).ShouldBe(["edit", "recount", "submit"]);
        (await Boxes(leader)).ShouldBeEmpty();

        (await Act(submitter, id, "submit")).StatusCode.ShouldBe(HttpStatusCode.OK);
        foreach (var own in new[] { makerAsLead, submitterAsLead })
        {
            (await Boxes(own)).ShouldNotContain("todo 审批");
            (await Acts(own)).ShouldBe(["sendBack"]);
            (await CodeOf(await Act(own, id, "approve"))).ShouldBe("own-report");
        }
        (await Boxes(leader)).ShouldBe(["todo 审批"]);
        (await CodeOf(await Act(leader, id, "send-back"))).ShouldBe("reason-missing");
        (await Act(leader, id, "send-back", "请补充原因")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Boxes(maker)).ShouldBe(["done 已办", "returned 修改并提交审批", "todo 修改并提交审批"]);
        (await CodeOf(await Act(leader, id, "approve"))).ShouldBe("report-act-not-allowed");

        (await Act(submitter, id, "submit")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await leader.PostAsJsonAsync($"/api/reports/{id}/approve", new { version = 1 })).StatusCode.ShouldBe(HttpStatusCode.Conflict);
        (await Act(leader, id, "approve")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Boxes(maker)).ShouldBe(["done 已办", "todo 发送"]);
        (await Act(maker, id, "send")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await Boxes(leader)).ShouldBe(["done 已办", "forwarded 阅读"]);
        (await CodeOf(await maker.PutAsJsonAsync($"/api/reports/{id}", new { version = await Version(maker, id), sections = Array.Empty<object>() }))).ShouldBe(
            "report-not-draft"
        );

        async Task<List<string>> Boxes(HttpClient client)
        {
            var found = new List<string>();
            foreach (var box in new[] { "done", "forwarded", "returned", "todo" })
                found.AddRange(
                    (await client.GetFromJsonAsync<JsonElement>($"/api/inbox?kind=报告&box={box}&size=200"))
                        .GetProperty("items")
                        .EnumerateArray()
                        .Where(item => item.GetProperty("id").GetString() == id)
                        .Select(item => $"{box} {item.GetProperty("step")}")
                );
            return found;
        }

        async Task<List<string?>> Acts(HttpClient client) => [.. (await Read(client, id)).GetProperty("acts").EnumerateArray().Select(act => act.GetString())];

        static async Task<string?> CodeOf(HttpResponseMessage answer) =>
            (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("code").GetString();
    }

    private static async Task<JsonElement> Read(HttpClient client, string? id) => await client.GetFromJsonAsync<JsonElement>($"/api/reports/{id}");

    private static async Task<long> Version(HttpClient client, string? id) => (await Read(client, id)).GetProperty("version").GetInt64();

    private static async Task<HttpResponseMessage> Act(HttpClient client, string? id, string act, string reason = "") =>
        await client.PostAsJsonAsync($"/api/reports/{id}/{act}", new { version = await Version(client, id), reason });
}

[Trait("run", "full")]
public sealed class ReportsOnSqlite(SqliteHost host) : ReportTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ReportsOnPostgres(PostgresHost host) : ReportTests(host), IClassFixture<PostgresHost>;
