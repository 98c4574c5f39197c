using System.Diagnostics;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Bulk;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry.Credit;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Registry.Webhooks;
using Qingjian.Tests.Exchange.Upward;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Qingjian.Tests.Registry.People.SignIn;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Bulk;

/// <summary>One action on many entities: which of them allow it is known beforehand, and each entity is treated as if it had been taken alone.</summary>
[Drives(typeof(CheckBulkAction), typeof(RunBulkAction))]
public abstract class ManyTests(HostFixture host)
{
    [Fact]
    [Trait("run", "quick")]
    public async Task Visits_without_findings_are_reviewed_and_closed_in_one_act_and_the_others_stay_with_their_reason()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        var (draw, head) = (NewId.Make(), NewId.Make());
        using var lead = await host.As(Role.EnforcementLead, "611002", personId: head);
        List<string> clean = [await Visit(draw), await Visit(draw), await Visit(draw, TaskState.Verified)];
        var (own, found, early) = (await Visit(draw, crew: head), await Visit(draw, found: true), await Visit(draw, TaskState.OnSite, found: null));
        var foreign = await Visit(draw, division: "611021");
        List<string> all = [.. clean, own, found, early, foreign];

        var check = await Check(lead, all);
        var finish = Offer(check, "finish");
        Ids(finish, "can").ShouldBe(clean);
        finish.Each("cannot", "code").ShouldBe(["own-task", "taken-singly", "act-not-allowed"]);
        Ids(finish, "readFirst").Count.ShouldBe(2);
        Ids(finish, "readFirst").ShouldBeSubsetOf(clean);
        Ids(Offer(await Check(lead, all), "finish"), "readFirst").ShouldBe(Ids(finish, "readFirst"), "asking again draws no others");
        check.ToString().ShouldNotContain(foreign);

        var answer = await Take(lead, "task", "finish", all, check, new { remark = "材料齐全" }).Done();
        Ids(answer, "done").ShouldBe(clean);
        answer.Each("refused", "code").ShouldBe(["own-task", "taken-singly", "act-not-allowed", "not-found"]);
        (await Records(clean[0])).ShouldBe(["task.verify done", "task.close done"]);
        (await Records(clean[2])).ShouldBe(["task.close done"]);
        (await Records(own)).ShouldBe(["task.verify refused"]);
        var steps = await host.InScope(scope =>
            scope.GetRequiredService<PlatformDb>().Set<Step>().Where(step => clean.Contains(step.ObjectId) && step.PersonId == head).ToListAsync()
        );
        steps.Select(step => step.EntryId).OfType<string>().Distinct().Count().ShouldBe(5);
        steps.ShouldAllBe(step => step.Reason == "材料齐全");

        Ids(await Take(lead, "task", "finish", clean, check).Done(), "done").ShouldBeEmpty("a double click");
        var stages = (await lead.Read($"/api/tasks/stages?drawId={draw}")).EnumerateArray().ToList();
        stages.Select(stage => stage.GetProperty("count").GetInt32()).ShouldBe([0, 0, 1, 2, 3]);
        foreach (var stage in stages)
            (await lead.Read($"/api/tasks?drawId={draw}&state={stage.Text("key")}")).Each("items", "id").Count.ShouldBe(stage.GetProperty("count").GetInt32());
        (await lead.Read($"/api/tasks?drawId={draw}&state=toReview&result=found")).Each("items", "id").ShouldBe([found]);
        var export = await lead.GetStringAsync($"/api/tasks/export?format=csv&columns=target,county&only={found}");
        export.Split('\n').Where(line => line.Contains("商州区", StringComparison.Ordinal)).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Duty_version_reason_and_body_are_those_of_the_single_act()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var lead = await host.As(Role.EnforcementLead, "611002");
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        List<string> tasks = [await Visit(null), await Visit(null)];
        var check = await Check(lead, tasks);
        (await Take(officer, "task", "finish", tasks, check).Code()).ShouldBe("no-duty");
        (await Take(lead, "task", "escalate", tasks, check).Code()).ShouldBe("act-unknown");
        (await Take(lead, "task", "urge", tasks, check, new { reason = "请办", other = 1 }).Refused()).Status.ShouldBe(400);
        (await Take(lead, "task", "urge", tasks, check, new { reason = " " }).Done()).Each("refused", "code").ShouldBe(["reason-missing", "reason-missing"]);
        await lead.Take($"/api/tasks/{tasks[0]}", "urge", new { reason = "别人先督办了" }).Done();
        var answer = await Take(lead, "task", "urge", tasks, check, new { reason = "请办" }).Done();
        (answer.Each("refused", "code").Single(), Ids(answer, "done").Single()).ShouldBe(("changed-by-other", tasks[1]));
        (await Take(lead, "task", "urge", tasks, check, new { reason = "请办" }).Done()).Each("refused", "code").Count.ShouldBe(2, "sent twice");

        List<string> toMany = [.. Enumerable.Range(0, CheckBulkAction.MaxIds + 1).Select(each => $"{each}")];
        (await lead.PostAsJsonAsync("/api/many/check", new { ids = toMany }).Code()).ShouldBe("too-many-things");
        (await Take(lead, "task", "urge", toMany[..(RunBulkAction.MaxEntities + 1)], check).Code()).ShouldBe("too-many-things");
    }

    [Fact]
    public async Task A_case_is_taken_singly_and_a_statement_still_waits_for_its_signature()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var leader = await host.As(Role.BureauLeader);
        List<string> cases = [(await host.Bear(CasesModule.StateMachine, CaseState.Filing)).Id];
        var refused = await Take(leader, "case", "refuseFiling", cases, await Check(leader, []), new { reason = "证据不足" }).Done();
        refused.Each("refused", "code").ShouldBe(["taken-singly"]);

        using var clerk = await host.As(Role.EnterpriseClerk, BareThings.Place, BareThings.Firm);
        List<string> ratings =
        [
            (await host.Bear(CreditStateMachine.Table, RatingState.Told, rating => rating.With("ObjectUntil", new DateOnly(2026, 12, 1)))).Id,
        ];
        var answer = await Take(clerk, "credit-rating", "object", ratings, await Check(clerk, ratings), new { reason = "处罚已经撤销" }).Done();
        Ids(answer, "kept").ShouldBe(ratings);
        (await clerk.Read($"/api/credit-ratings/{ratings[0]}")).GetProperty("thing").Text("state").ShouldBe("told");
    }

    [Fact]
    public async Task A_browser_left_open_is_asked_for_its_password_as_on_the_single_route()
    {
        await host.Rule(SignInPolicy.Initial with { AsksAgain = true });
        try
        {
            List<string> hooks = [(await host.Bear(WebhookStateMachine.Table, WebhookState.Active)).Id];
            using var browser = await host.SignedIn(await host.NewAccount(Role.SecurityAdministrator));
            host.Clock.Advance(TimeSpan.FromMinutes(6));
            var check = await Check(browser, hooks);
            (await Take(browser, "webhook", "pause", hooks, check).Code()).ShouldBe("confirm-wanted");
            await browser.PostAsJsonAsync("/api/session/confirm", new { secret = Visitors.Password }).Done();
            Ids(await Take(browser, "webhook", "pause", hooks, check).Done(), "done").ShouldBe(hooks);
        }
        finally
        {
            await host.Rule(SignInPolicy.Initial);
        }
    }

    [Fact]
    public async Task A_list_is_proposed_by_one_sheet_and_approved_in_one_act()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var office = await host.As(Role.SupervisionOfficer, "611002");
        using var lead = await host.As(Role.EnforcementLead, "611002");
        using var admin = await host.As(Role.SystemAdministrator);
        await office.Sources("批量一厂,611002,南路1号", "批量二厂,611002,南路2号");
        const string sheet = "企业名称,名单,列入理由\n批量一厂,正面清单,守法\n批量二厂,特殊监管名单,屡次超标";
        var mistaken = await ImportSamples.Import(office, "listings", sheet);
        await office.PostAsJsonAsync($"{mistaken}/undo", new { reason = "导错了" }).Done();
        (await lead.Read("/api/listings?q=批量")).Each("items", "id").ShouldBeEmpty();
        await ImportSamples.Import(office, "listings", sheet);
        await ImportSamples.Import(office, "listings", "企业名称,名单,列入理由\n批量一厂,正面清单,再导一次");
        var proposed = (await lead.Read("/api/listings?q=批量&state=proposed")).Each("items", "id");
        proposed.Count.ShouldBe(2);

        await ReadFirst(1);
        var check = await Check(lead, proposed);
        Ids(Offer(check, "admit"), "readFirst").ShouldHaveSingleItem();
        await ReadFirst(2);
        Ids(await Take(lead, "listing", "admit", proposed, check, new { reason = "局务会同意" }).Done(), "done").ShouldBe(proposed);
        (await lead.Read("/api/listings?q=批量&state=listed")).Each("items", "until").ShouldBe(["2028-11-17", "2027-11-17"], ignoreOrder: true);

        async Task ReadFirst(int readFirst)
        {
            var version = (await admin.Read("/api/settings/many-acts")).GetProperty("state").GetProperty("version").GetInt64();
            await admin.PutAsJsonAsync("/api/settings/many-acts", new { version, readFirst }).Done();
        }
    }

    [Fact]
    [Trait("run", "long")]
    public async Task Two_hundred_take_no_longer_each_than_fifty()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var lead = await host.As(Role.EnforcementLead, "611002");
        await Finish(10);
        var (few, many) = (await Finish(50), await Finish(200));
        Console.WriteLine($"Reviewed and closed: 50 in {few.TotalSeconds:F1} s, 200 in {many.TotalSeconds:F1} s.");
        many.ShouldBeLessThan(few * 10);

        async Task<TimeSpan> Finish(int count)
        {
            List<string> tasks = [];
            while (tasks.Count < count)
                tasks.Add(await Visit(null));
            var watch = Stopwatch.StartNew();
            Ids(await Take(lead, "task", "finish", tasks, await Check(lead, tasks)).Done(), "done").ShouldBe(tasks);
            return watch.Elapsed;
        }
    }

    private async Task<string> Visit(string? draw, TaskState state = TaskState.Feedback, bool? found = false, string? crew = null, string? division = null) =>
        (await host.Bear(TaskStateMachine.Table, state, task =>
            {
                (task.Found, task.LeadPersonId, task.Division) = (found, crew, division ?? task.Division);
                task.ArrivedAt = task.FeedbackAt = host.Clock.GetUtcNow();
                if (draw is not null)
                    task.With("DrawId", draw);
            })).Id;

    private Task<List<string>> Records(string id) =>
        host.InScope(scope =>
            scope
                .GetRequiredService<PlatformDb>()
                .Audit.Where(row => row.ObjectId == id && row.PersonId != "system")
                .OrderBy(row => row.Position)
                .Select(row => row.Kind + " " + row.Result)
                .ToListAsync()
        );

    private static Task<JsonElement> Check(HttpClient who, List<string> ids) => who.PostAsJsonAsync("/api/many/check", new { ids }).Done();

    private static Task<HttpResponseMessage> Take(HttpClient who, string type, string act, List<string> ids, JsonElement check, object? body = null)
    {
        var entities = ids.Select(id => new { id, version = check.GetProperty("versions").TryGetProperty(id, out var shown) ? shown.GetInt64() : 1 });
        return who.PostAsJsonAsync(
            "/api/many/take",
            new
            {
                type,
                act,
                things = entities,
                body,
            }
        );
    }

    private static JsonElement Offer(JsonElement check, string act) => check.GetProperty("acts").EnumerateArray().Single(each => each.Text("act") == act);

    private static List<string> Ids(JsonElement answer, string list) => [.. answer.GetProperty(list).EnumerateArray().Select(id => id.GetString()!)];
}

[Trait("run", "full")]
public sealed class ManyOnSqlite(SqliteHost host) : ManyTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ManyOnPostgres(PostgresHost host) : ManyTests(host), IClassFixture<PostgresHost>;
