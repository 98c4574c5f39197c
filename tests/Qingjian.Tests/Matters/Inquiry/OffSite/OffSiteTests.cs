using System.Net;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using GatewayHosts = Qingjian.Tests.Monitoring.Ingestion.Gateway.GatewayHosts;

namespace Qingjian.Tests.Matters.Inquiry.OffSite;

/// <summary>非现场检查: judged by what the program and the enterprise can show; a suspicion becomes a clue, which brings a visit.</summary>
[Drives(typeof(CheckRemotely), typeof(ConcludeRemote), typeof(TakeRemote), typeof(AskForMaterial), typeof(GiveMaterial), typeof(ReturnMaterial))]
public abstract class OffSiteTests(HostFixture host)
{
    [Fact]
    public async Task An_enterprise_is_judged_without_a_visit_until_there_is_a_suspicion()
    {
        host.Clock.SetBeijing(2026, 12, 28, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        await GatewayHosts.Equip(host, engineer, scene.EnterpriseId, GatewayHosts.NextMn(), code: "DA002");

        var clue = await scene.ClueFromExceedance(lead);
        var withClue = await scene.TaskFor(lead, clue.Id());
        await lead.PostAsJsonAsync(
                $"/api/tasks/{withClue}/triage",
                new
                {
                    version = 1,
                    priority = "normal",
                    alert = false,
                }
            )
            .Done();
        (await lead.PostAsJsonAsync($"/api/tasks/{withClue}/remote", new { version = 2 }).Refused()).Problem.Text("code").ShouldBe("remote-clue");

        var task = (
            await lead.PostAsJsonAsync(
                    "/api/tasks",
                    new
                    {
                        enterpriseId = scene.EnterpriseId,
                        element = "air",
                        matter = "核对脱硫台账",
                    }
                )
                .Done()
        ).Id();
        await lead.PostAsJsonAsync($"/api/tasks/{task}/remote", new { version = 1 }).Done();
        var check = (await wang.GetAsync("/api/remote-checks?state=looking").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Single(each => each.Text("taskId") == task);
        (await firm.GetAsync("/api/remote-checks")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);

        var asked = new
        {
            enterpriseId = scene.EnterpriseId,
            what = "脱硫剂采购单据",
            dueOn = "2026-12-31",
        };
        (await wang.PostAsJsonAsync("/api/material-requests", asked with { dueOn = "2026-12-01" }).Refused()).Problem.Text("code").ShouldBe("material-due");
        var material = (await wang.PostAsJsonAsync("/api/material-requests", asked).Done()).Id();
        (await firm.GetStringAsync("/api/inbox?box=todo")).ShouldContain(material);
        var awaitingFirm = (await firm.Read($"/api/material-requests/{material}")).GetProperty("progress");
        awaitingFirm.GetProperty("passed").GetArrayLength().ShouldBe(1);
        awaitingFirm.GetProperty("ahead").EnumerateArray().Select(stage => stage.Text("act")).ShouldBe(["give", "accept"]);
        (await ReadTurn(firm, material)).ShouldBe(("提交材料", "您", true));
        (await ReadTurn(wang, material)).ShouldBe(("提交材料", "企业", false));
        var paper = await MattersScene.Upload(firm, "单据.png", 5);
        await firm.PostAsJsonAsync(
                $"/api/material-requests/{material}/give",
                new
                {
                    version = 1,
                    answer = "12月采购两车",
                    fileIds = new[] { paper },
                }
            )
            .Done();

        await TheAskerReturnsAndAcceptsThePapers(wang, lead, firm, material, paper);

        var twice = (await wang.PostAsJsonAsync("/api/material-requests", asked).Done()).Id();
        await wang.PostAsJsonAsync($"/api/material-requests/{twice}/withdraw", new { version = 1, reason = "重复" }).Done();

        await wang.PostAsJsonAsync(
                $"/api/remote-checks/{check.Id()}/conclude",
                new
                {
                    version = 1,
                    findings = "采购量不够运行半个月",
                    visit = true,
                }
            )
            .Done();
        var file = await wang.GetAsync($"/api/remote-checks/{check.Id()}").Done();
        var seen = file.GetProperty("thing").GetProperty("seen").EnumerateArray().Select(line => line.GetString()!).ToList();
        seen.ShouldContain(line => line.Contains("脱硫剂采购单据"));
        seen.ShouldContain("自动监测：近30天均无数据。", "a month without data says nothing about limits");
        file.GetProperty("papers").GetArrayLength().ShouldBe(1);
        (await lead.GetAsync($"/api/tasks/{task}").Done()).Text("state").ShouldBe("feedback");
        var rate = await lead.Read($"/api/datasets/checks/table?measures=off-site-rate&where=enterprise:{scene.EnterpriseId}");
        rate.GetProperty("total")[0].GetProperty("value").GetDecimal().ShouldBe(100);
        (await lead.GetStringAsync("/api/clues?q=采购量不够")).ShouldContain(scene.EnterpriseId);
        (await lead.GetAsync("/api/visits?year=2026").Done())
            .GetProperty("items")
            .EnumerateArray()
            .ShouldNotContain(each => each.Text("enterpriseId") == scene.EnterpriseId);
    }

    private static async Task<(string Step, string Who, bool Mine)> ReadTurn(HttpClient reader, string id)
    {
        var turn = (await reader.Read($"/api/material-requests/{id}")).GetProperty("progress").GetProperty("turns").EnumerateArray().Single();
        return (turn.Text("step"), turn.Text("who"), turn.GetProperty("mine").GetBoolean());
    }

    private static async Task TheAskerReturnsAndAcceptsThePapers(HttpClient asker, HttpClient lead, HttpClient firm, string id, string firstFile)
    {
        var path = $"/api/material-requests/{id}";
        (await asker.Box("todo")).ShouldContain(id);
        (await lead.Box("todo")).ShouldNotContain(id);
        (await firm.Box("todo")).ShouldNotContain(id);
        (await ReadTurn(asker, id)).ShouldBe(("查收材料", "您", true));
        (await ReadTurn(lead, id)).ShouldBe(("查收材料", (await lead.Read(path)).GetProperty("thing").Text("askedBy"), false));
        (await ReadTurn(firm, id)).ShouldBe(("办理", "生态环境部门", false), "a firm does not learn the bureau's own steps");
        (await firm.Take(path, "accept")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await asker.Read($"/api/files/{firstFile}/about")).Text("name").ShouldBe("单据.png");

        (await asker.Take(path, "send-back", new { reason = "缺下旬的单据", dueOn = "2026-12-01" }).Code()).ShouldBe("material-due");
        await asker.Take(path, "send-back", new { reason = "缺下旬的单据", dueOn = "2027-01-08" }).Done();
        (await asker.Box("todo")).ShouldNotContain(id);
        (await firm.Box("todo")).ShouldContain(id);
        (await firm.Read(path)).GetProperty("thing").Text("returnedFor").ShouldBe("缺下旬的单据");
        var secondFile = await MattersScene.Upload(firm, "下旬.png", 6);
        await firm.Take(path, "give", new { answer = "补下旬单据", fileIds = new[] { secondFile } }).Done();
        await asker.Take(path, "accept").Done();
        (await asker.Box("todo")).ShouldNotContain(id);

        var thirdFile = await MattersScene.Upload(firm, "发票.png", 7);
        await firm.Take(path, "add", new { answer = "另附发票", fileIds = new[] { thirdFile } }).Done();
        (await asker.Box("todo")).ShouldContain(id);
        var request = (await asker.Read(path)).GetProperty("thing");
        request.GetProperty("fileIds").EnumerateArray().Select(file => file.GetString()).ShouldBe([firstFile, secondFile, thirdFile]);
        request.Text("answer").ShouldBe("12月采购两车\n补下旬单据\n另附发票");
    }
}

[Trait("run", "full")]
public sealed class OffSiteOnSqlite(SqliteHost host) : OffSiteTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OffSiteOnPostgres(PostgresHost host) : OffSiteTests(host), IClassFixture<PostgresHost>;
