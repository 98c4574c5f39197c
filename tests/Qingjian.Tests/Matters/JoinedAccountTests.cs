using System.Net;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Staffing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters;

/// <summary>What an account did while it belonged to nobody still counts once it is joined to a person.</summary>
public abstract class JoinedAccountTests(HostFixture host)
{
    [Fact]
    public async Task His_recusal_keeps_him_from_the_enterprise_until_he_ends_it()
    {
        var (scene, loose) = (await MattersScene.Set(host), NewId.Make());
        using var lead = await scene.Lead();
        using var li = await scene.Officer(loose, "李执法");
        var interest = new { enterpriseId = scene.EnterpriseId, reason = "近亲属任职" };
        await li.PostAsJsonAsync("/api/recusals", interest).Done();

        await host.Join(loose, scene.Li);

        var offered = $"/api/tasks/{await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id())}/officers";
        (await lead.Read(offered)).Each("officers", "personId").ShouldNotContain(scene.Li);
        (await li.PostAsJsonAsync("/api/recusals", interest).Code()).ShouldBe("recusal-twice");
        var own = (await li.Read("/api/recusals")).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        (await li.PostAsJsonAsync("/api/recusals", interest with { reason = " " }).Code()).ShouldBe("reason-missing");
        (await li.PostAsJsonAsync($"/api/recusals/{own.Id()}/end", new { version = own.GetProperty("version"), reason = "" }).Code()).ShouldBe(
            "reason-missing"
        );
        (await li.PostAsJsonAsync($"/api/recusals/{own.Id()}/end", new { version = 99, reason = "亲属已离职" })).StatusCode.ShouldBe(HttpStatusCode.Conflict);
        await li.PostAsJsonAsync($"/api/recusals/{own.Id()}/end", new { version = own.GetProperty("version"), reason = "亲属已离职" }).Done();
        (await lead.Read(offered)).Each("officers", "personId").ShouldContain(scene.Li);
    }

    [Fact]
    public async Task A_task_that_was_given_to_his_person_is_not_accepted_against_his_recusal()
    {
        var (scene, loose) = (await MattersScene.Set(host), NewId.Make());
        using var lead = await scene.Lead();
        using var li = await scene.Officer(loose, "小李");
        await li.PostAsJsonAsync("/api/recusals", new { enterpriseId = scene.EnterpriseId, reason = "近亲属任职" }).Done();
        var task = $"/api/tasks/{await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id())}";
        await lead.Take(task, "triage", new { priority = "normal", alert = false }).Done();
        await lead.Take(task, "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();

        await host.Join(loose, scene.Li);

        (await li.Take(task, "accept").Refused()).Problem.Text("title").ShouldBe("李执法已申报对该企业回避，请派发人改派（行政处罚法第四十三条）。");
    }

    [Fact]
    public async Task His_draft_stays_in_his_inbox_and_is_not_his_to_approve()
    {
        var (scene, loose) = (await MattersScene.Set(host), NewId.Make());
        using var author = await host.As(Role.EnforcementLead, personId: loose);
        var draft = await Draft(author);

        await host.Join(loose, scene.Uncertified);

        (await author.Box("todo")).ShouldContain(draft);
        await Submit(author, draft);
        await host.InScope(services =>
            services
                .GetRequiredService<SignInDb>()
                .Posts.Where(post => post.PersonId == scene.Uncertified)
                .ExecuteUpdateAsync(set => set.SetProperty(post => post.Role, Role.BureauLeader))
        );
        (await author.Take($"/api/checklists/{draft}", "enact", new { firstDay = "2026-12-25" }).Code()).ShouldBe("checklist-own");
    }

    [Fact]
    public async Task A_wrong_joining_is_taken_back_with_its_name_once_nothing_waits_for_approval()
    {
        var (scene, loose) = (await MattersScene.Set(host), NewId.Make());
        using var author = await host.As(Role.EnforcementLead, personId: loose, name: "小华");
        await host.Join(loose, scene.Uncertified);
        var draft = await Draft(author);
        await Submit(author, draft);

        (await host.Part(scene.Uncertified).Code()).ShouldBe("join-submitted");
        await author.Take($"/api/checklists/{draft}", "reopen").Done();
        await host.Part(scene.Uncertified).Done();

        (await author.Read("/api/session")).Text("name").ShouldBe("小华");
    }

    private static async Task<string> Draft(HttpClient author) =>
        (await author.PostAsJsonAsync("/api/checklists/drafts", new { copyOf = "CK-CEM", revises = false }).Done()).Id();

    private static async Task Submit(HttpClient author, string draft)
    {
        var form = JsonNode.Parse(await author.GetStringAsync($"/api/checklists/{draft}/questions"))!["form"]!;
        form["version"] = "1";
        await author.Take($"/api/checklists/{draft}", "edit", new { form }).Done();
        await author.Take($"/api/checklists/{draft}", "submit").Done();
    }
}

[Trait("run", "full")]
public sealed class JoinedAccountOnSqlite(SqliteHost host) : JoinedAccountTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class JoinedAccountOnPostgres(PostgresHost host) : JoinedAccountTests(host), IClassFixture<PostgresHost>;
