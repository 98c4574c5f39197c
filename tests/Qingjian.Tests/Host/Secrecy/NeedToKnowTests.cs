using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Secrecy;

/// <summary>Who learns of a visit before it is made, what a grid worker and an enterprise read, and through what a file opens.</summary>
public abstract class NeedToKnowTests(HostFixture host)
{
    [Fact]
    public async Task A_visit_is_known_to_crew_and_heads_until_they_arrive_and_each_look_at_it_is_recorded()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var leader = await host.As(Role.BureauLeader, name: "周局长");
        using var colleague = await host.As(Role.EnforcementOfficer, name: "别的执法人员");
        var (task, other, third) = (await Plan(), await Plan(), await Plan());
        await lead.Take($"/api/tasks/{other.Id()}", "merge", new { number = third.Text("number") }).Done();
        var (at, visits) = ($"/api/tasks/{task.Id()}", $"/api/tasks?enterpriseId={scene.EnterpriseId}");
        await lead.Take(at, "merge", new { number = other.Text("number") }).Done();
        (await wang.Status(at)).ShouldBe(404, "he has not been sent yet");
        await lead.Take(
                at,
                "dispatch",
                new
                {
                    lead = scene.Wang,
                    second = scene.Li,
                    visitOn = "2026-11-19",
                }
            )
            .Done();

        (await colleague.Read(visits)).Each("items", "id").ShouldBeEmpty();
        (await colleague.Read("/api/visits?size=200")).Each("items", "enterpriseId").ShouldNotContain(scene.EnterpriseId);
        (await colleague.Read("/api/linkage")).GetProperty("tasks").GetInt32().ShouldBe((await leader.Read("/api/linkage")).GetProperty("tasks").GetInt32());
        (await Looks()).ShouldBe(["支队长"], "figures are no look, and neither is a refusal");
        (await leader.Status($"/api/tasks/export?enterpriseId={scene.EnterpriseId}")).ShouldBe(200);
        (await wang.Box("todo")).ShouldContain(task.Id());
        (await wang.Read(at)).GetProperty("looks").ValueKind.ShouldBe(JsonValueKind.Null);
        host.Clock.SetBeijing(2026, 11, 19);
        await leader.Read("/api/visits");
        await wang.Take(at, "accept").Done();
        await scene.Arrived(wang, task.Id());

        (await colleague.Read(visits)).Each("items", "id").ShouldBe([task.Id(), other.Id(), third.Id()], ignoreOrder: true);
        (await Looks()).ShouldBe(["王执法", "周局长", "王执法", "周局长", "支队长"]);

        Task<JsonElement> Plan() =>
            lead.PostAsJsonAsync(
                    "/api/tasks",
                    new
                    {
                        enterpriseId = scene.EnterpriseId,
                        element = "air",
                        matter = "查旁路",
                    }
                )
                .Done();
        async Task<List<string>> Looks() => (await lead.Read(at)).Each("looks", "name");
    }

    [Fact]
    public async Task A_grid_worker_reads_his_own_report_its_outcome_and_a_task_that_he_is_given()
    {
        host.Clock.SetBeijing(2026, 12, 21);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var worker = await host.As(Role.GridWorker, "611002", personId: scene.Uncertified);
        using var neighbour = await host.As(Role.GridWorker, "611002");
        using var triager = await host.As(Role.SupervisionOfficer);
        await neighbour.Reports(scene, "料场扬尘");
        var (foreign, clue) = (await neighbour.Reports(scene, "夜间排水"), await worker.Reports(scene, "烟囱冒黑烟"));
        (await worker.Read("/api/clues")).Each("items", "id").ShouldBe([clue]);
        (await worker.Status($"/api/clues/{foreign}")).ShouldBe(404);
        (await lead.Said($"/api/clues/{clue}")).ShouldContain("已有2条线索", customMessage: "what others reported weighs too");

        var task = await scene.TaskFor(lead, clue);
        (await triager.Status($"/api/tasks/{task}")).ShouldBe(200, "it waits for whoever triages");
        await scene.Accepted(lead, wang, task);
        (await triager.Status($"/api/tasks/{task}")).ShouldBe(404);
        var record = await scene.Arrived(wang, task);
        await scene.Filled(wang, record);
        await scene.Seal(wang, record).Done();
        var own = await worker.Read($"/api/clues/{clue}");
        own.Text("state").ShouldBe("confirmed");
        own.Each("steps", "title").Take(2).ShouldBe(["查实", "检查中"]);
        own.ToString().ShouldNotMatch($"{task}|{record}|{foreign}");
        (await worker.Read("/api/tasks")).Each("items", "id").ShouldBeEmpty();
        foreach (var path in new[] { "/api/inspections", "/api/draws", "/api/visits", "/api/findings", $"/api/sources/{scene.EnterpriseId}/entries" })
            (await worker.Status(path)).ShouldBe(403, path);
        var firm = await worker.Read($"/api/sources/{scene.EnterpriseId}");
        (firm.Text("address"), firm.Text("legalRepresentative"), firm.Each("outlets", "code")[0]).ShouldBe(("商州区工业路1号", "", "DA001"));

        await lead.Take($"/api/tasks/{task}", "invite", new { personId = scene.Uncertified, joining = "partner" }).Done();
        (await worker.Read("/api/tasks")).Each("items", "id").ShouldBe([task]);
        await worker.Take($"/api/tasks/{task}", "note", new { note = "带路到厂区" }).Done();
    }

    [Fact]
    public async Task A_grid_worker_is_offered_and_may_name_only_his_own_sources_of_a_clue()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var worker = await host.As(Role.GridWorker, "611002");
        var own = await Sources(worker);
        own.ShouldBe([("routine_inspection", null), ("routine_inspection", "grid"), ("public_complaint", null)]);
        foreach (var source in (await Sources(lead)).Except(own))
            (await Send(source, host.Clock.GetUtcNow()).Refused()).Problem.ToString().ShouldContain("sourceCode");
        (await Send(own[0], host.Clock.GetUtcNow().AddYears(-2000)).Refused())
            .Problem.GetProperty("errors")
            .GetProperty("foundAt")[0]
            .GetString()!
            .ShouldContain("年份不正确");
        foreach (var source in own)
            await Send(source, host.Clock.GetUtcNow()).Done();

        Task<HttpResponseMessage> Send((string Code, string? Subcode) source, DateTimeOffset foundAt) =>
            worker.PostAsJsonAsync(
                "/api/clues",
                new
                {
                    sourceCode = source.Code,
                    sourceSubcode = source.Subcode,
                    foundAt,
                    enterpriseId = scene.EnterpriseId,
                    element = "air",
                    content = "扬尘",
                }
            );

        static async Task<List<(string, string?)>> Sources(HttpClient who) =>
            [
                .. from source in (await who.Read("/api/clues/sources")).GetProperty("sources").EnumerateArray()
                from subcode in source.Each("subcodes", "code").Prepend<string?>(null)
                select (source.Text("code"), subcode),
            ];
    }

    [Fact]
    public async Task A_file_opens_for_its_uploader_and_through_the_thing_that_holds_it()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        var scene = await MattersScene.Set(host);
        using var worker = await host.As(Role.GridWorker, "611002");
        using var neighbour = await host.As(Role.GridWorker, "611002");
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        using var auditor = await host.As(Role.AuditAdministrator);
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        var photo = await MattersScene.Upload(worker, "排污口.png", 71);
        (await Opened()).ShouldBe([200, 404, 404, 404, 404]);
        await worker.Reports(scene, "偷排", photo);
        (await Opened()).ShouldBe([200, 404, 200, 404, 404]);

        (await neighbour.Report(scene, "借别人的照片", photo).Code()).ShouldBe("file-unknown");
        using var bundle = await auditor.GetAsync($"/api/evidence/file/{photo}/bundle");
        (await EveryRead.TextOf(bundle)).ShouldNotContain("IHDR");

        Task<int[]> Opened() => Task.WhenAll(new[] { worker, neighbour, officer, auditor, firm }.Select(who => who.Status($"/api/files/{photo}")));
    }

    [Fact]
    public async Task An_enterprise_reads_limits_and_what_a_check_means_and_no_threshold()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var engineer = await host.As(Role.MonitoringEngineer);
        using var contractor = await host.As(Role.EnterpriseClerk, "611002", "firm");
        foreach (
            var (kind, open) in new[]
            {
                ("排放限值", true),
                ("标记规则", true),
                ("异常识别", false),
                ("检查排序", false),
                ("线索优先级", false),
                ("标记核对", false),
            }
        )
        {
            var digest = (await engineer.Read($"/api/rules?kindWord={kind}")).Each("items", "digest")[0];
            (await contractor.Status($"/api/rules/{digest}")).ShouldBe(open ? 200 : 404, kind);
            (await contractor.Read($"/api/rules?kindWord={kind}")).Each("items", "digest").Contains(digest).ShouldBe(open, kind);
        }
        (await Check(engineer, "P02")).Text("thresholds").ShouldContain("6");
        foreach (var code in new[] { "P02", "P05", "P13", "P20", "P25", "D11", "D12", "L01", "K04" })
        {
            var check = await Check(contractor, code);
            (check.Text("means") + check.Text("needs") + check.Text("thresholds") + string.Concat(check.Each("versions", "thresholds"))).ShouldNotMatch(@"\d");
        }
        (await Check(contractor, "D08")).Text("means").ShouldContain("48小时", customMessage: "a limit of the law is no threshold");
        using var export = await contractor.GetAsync("/api/checks/export");
        (await EveryRead.TextOf(export)).ShouldNotContain("废气小时数");

        static async Task<JsonElement> Check(HttpClient who, string code) =>
            (await who.Read($"/api/checks?q={code}")).GetProperty("items").EnumerateArray().Single(each => each.Text("code") == code);
    }
}

internal static class GridReports
{
    public static Task<HttpResponseMessage> Report(this HttpClient worker, MattersScene scene, string content, params string[] fileIds) =>
        worker.PostAsJsonAsync(
            "/api/clues",
            new
            {
                sourceCode = "routine_inspection",
                sourceSubcode = "grid",
                foundAt = scene.Host.Clock.GetUtcNow(),
                enterpriseId = scene.EnterpriseId,
                element = "air",
                content,
                fileIds,
            }
        );

    /// <summary>The id of the clue.</summary>
    public static async Task<string> Reports(this HttpClient worker, MattersScene scene, string content, params string[] fileIds) =>
        (await worker.Report(scene, content, fileIds).Done()).Id();
}

[Trait("run", "quick")]
public sealed class NeedToKnowOnSqlite(SqliteHost host) : NeedToKnowTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class NeedToKnowOnPostgres(PostgresHost host) : NeedToKnowTests(host), IClassFixture<PostgresHost>;
