using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Platform.OfficialSeals;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Platform.Inbox;

[Trait("run", "full")]
public sealed class SigningOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    private sealed record Row(JsonElement Item, JsonElement Brief)
    {
        public string Paragraph => Brief.Text("why") + Brief.Text("decisive") + Brief.Text("rest");
        public object Shown => new { id = Item.Id(), version = Brief.GetProperty("version").GetInt64() };
    }

    private static async Task<List<Row>> Rows(HttpClient head) =>
        [
            .. (await head.Read("/api/workbench/signing"))
                .GetProperty("rows")
                .EnumerateArray()
                .Select(row => new Row(row.GetProperty("item"), row.GetProperty("brief"))),
        ];

    private static async Task<Row> RowOf(HttpClient head, string id) => (await Rows(head)).Single(row => row.Item.Id() == id);

    private static Task<HttpResponseMessage> Sign(HttpClient head, string type, string act, object? body, params Row[] rows) =>
        head.PostAsJsonAsync(
            "/api/many/sign",
            new
            {
                type,
                act,
                things = rows.Select(row => row.Shown),
                body,
            }
        );

    private async Task Proposed(CaseStory story)
    {
        story.Day(9, 16);
        using var lead = await host.As(Role.EnforcementLead, name: "曹队长");
        await story.ProposeFiling();
        await story.Act(lead, "endorse-filing", new { opinion = "建议立案" });
    }

    private async Task<(MattersScene Scene, HttpClient Lead, HttpClient Wang, string Task)> Dispatched()
    {
        var scene = await MattersScene.Set(host);
        var (lead, wang) = (await scene.Lead(), await scene.Officer(scene.Wang, "王明"));
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        await host.DeliverEvents();
        return (scene, lead, wang, task);
    }

    [Fact]
    public async Task What_holds_officers_up_comes_first_and_one_password_signs_each_by_itself()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        await Proposed(story);
        var (one, two) = (await Dispatched(), await Dispatched());
        using var head = await host.As(Role.BureauLeader, name: "沈局长", personId: story.LeaderId);

        var rows = await Rows(head);
        rows.Select(row => row.Item.Text("group")).Distinct().Take(3).ShouldBe(["depart", "approve", "seal"]);
        var visits = rows.FindAll(row => row.Item.Text("group") == "depart").ToArray();
        visits.Length.ShouldBe(2);
        (visits[0].Brief.Text("waiting"), visits[0].Brief.Text("title")[..4]).ShouldBe(("王执法、李执法", "检查秦岭"));
        visits[0].Item.Text("dueAt").ShouldNotBeEmpty();
        visits[0].Paragraph.ShouldMatch("二氧化硫.*个案检查，不计入年度频次。近 12 个月没有检查记录。");
        (await head.Read("/api/inbox")).GetProperty("items")[0].Text("group").ShouldBe("depart");

        (await Sign(head, "countersignature", "sign", null, visits).Code()).ShouldBe("browser-only");
        (await Sign(await host.InBrowser(head), "countersignature", "sign", null, visits).Code()).ShouldBe("confirm-wanted");
        (await one.Wang.Take($"/api/tasks/{one.Task}", "arrive", new { }).Code()).ShouldBe("visit-unapproved");
        var ofOfficer = await Sign(await host.InBrowser(await host.As(Role.EnforcementLead), proven: true), "countersignature", "sign", null, visits).Done();
        ofOfficer.Each("refused", "code").ShouldBe(["not-signer", "not-signer"]);

        await host.InBrowser(head, proven: true);
        (await Sign(head, "countersignature", "sign", null, visits).Done()).GetProperty("done").GetArrayLength().ShouldBe(2);
        foreach (var visit in visits)
            (await head.Read($"/api/countersignatures/{visit.Item.Id()}")).Each("steps", "personName").ShouldContain("沈局长");
        await one.Scene.Arrived(one.Wang, one.Task);
        await two.Scene.Arrived(two.Wang, two.Task);

        var filing = await RowOf(head, story.Case);
        filing.Paragraph.ShouldEndWith("提请立案。曹队长的意见：建议立案。");
        var filed = await Sign(head, "case", "approveFiling", new { opinion = "同意立案" }, filing).Done();
        filed.Each("refused", "why").ShouldBeEmpty();
        (await story.Read(head))["case"]!["state"]!.GetValue<string>().ShouldBe("filed");
    }

    [Fact]
    public async Task A_filing_that_changed_since_it_was_shown_or_bears_a_warning_is_left_out()
    {
        var story = await CaseStory.Begin(host);
        await Proposed(story);
        using var head = await host.InBrowser(await host.As(Role.BureauLeader), proven: true);
        var shown = await RowOf(head, story.Case);
        await Change(caseFile => caseFile.Facts += "另查明排放口未设标志。");
        var refused = (await Sign(head, "case", "approveFiling", new { opinion = "同意立案" }, shown).Done()).GetProperty("refused")[0];
        refused.Text("why").ShouldNotBeEmpty();
        (await story.Read(head))["case"]!["state"]!.GetValue<string>().ShouldBe("filing");

        await Change(caseFile => caseFile.DueOn = new(2026, 9, 1));
        var late = await RowOf(head, story.Case);
        late.Brief.Text("warning").ShouldBe("已过立案期限");
        (await Sign(head, "case", "approveFiling", new { opinion = "同意立案" }, late).Done()).Each("refused", "code").ShouldBe(["taken-singly"]);
        var offers = (await head.PostAsJsonAsync("/api/many/check", new { ids = new[] { story.Case } }).Done()).GetProperty("acts");
        offers.EnumerateArray().Single(each => each.Text("act") == "approveFiling").Each("cannot", "code").ShouldBe(["taken-singly"]);
        await story.Refresh();
        await story.Act(head, "approve-filing", new { opinion = "同意立案" });

        Task<int> Change(Action<Case> change) =>
            host.InScope(async services =>
            {
                var (db, workflow) = (services.GetRequiredService<MattersDb>(), services.GetRequiredService<Qingjian.Platform.Core.Workflows.Workflow<Case>>());
                var caseFile = await db.Set<Case>().SingleAsync(each => each.Id == story.Case);
                change(caseFile);
                await workflow.Commit(caseFile, workflow.BeginChange(caseFile, "test", "测试", default));
                return 0;
            });
    }

    [Fact]
    public async Task A_decision_has_its_paragraph_and_is_not_signed_with_others()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        using var head = await host.InBrowser(await host.As(Role.BureauLeader), proven: true);
        var row = await RowOf(head, story.Case);
        row.Brief.Text("decisive").ShouldMatch("已告知拟罚款 390,?000");
        row.Paragraph.ShouldContain("集体讨论");
        row.Brief.GetProperty("routine").ValueKind.ShouldBe(JsonValueKind.Null);
        (await Sign(head, "case", "decide", null, row).Done()).Each("refused", "code").ShouldBe(["taken-singly"]);
    }

    [Fact]
    public async Task A_case_that_waits_for_its_discussion_is_not_called_a_decision()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(500_000);
        await story.ReviewAndNotify();
        story.Day(10, 23);
        using var head = await host.InBrowser(await host.As(Role.BureauLeader), proven: true);
        var row = await RowOf(head, story.Case);
        row.Brief.Text("title").ShouldStartWith("集体讨论：");
        row.Paragraph.ShouldContain("尚未集体讨论");
        await story.Discuss();
        (await RowOf(head, story.Case)).Brief.Text("title").ShouldStartWith("处罚决定：");
    }

    [Fact]
    public async Task The_notice_of_a_visit_that_the_head_declined_gets_no_seal()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        var (_, lead, _, task) = await Dispatched();
        var request = await seal.RequestOf((await lead.Read($"/api/tasks/{task}")).Each("papers", "id").Last());
        var form = (await Rows(story.Leader)).Single(row => row.Item.Text("group") == "depart");
        await story.Leader.Take($"/api/countersignatures/{form.Item.Id()}", "decline", new { reason = "上周已经查过" }).Done();

        (await story.Leader.Take(request, "approve").Refused()).Problem.Text("title").ShouldContain("检查没有获得批准");
        await host.InScope(async all =>
        {
            await all.GetRequiredService<Qingjian.Platform.Documents.OfficialSeals.Requests.WatchStampRequests>().Run(default);
            return 0;
        });
        (await story.Leader.Box("todo")).ShouldNotContain(request.Split('/')[^1]);
    }

    [Fact]
    public async Task The_form_of_a_task_that_was_called_off_holds_nobody_up()
    {
        var story = await CaseStory.Begin(host);
        await using var seal = await SealScene.Set(story);
        var (_, _, wang, task) = await Dispatched();
        using var head = await host.InBrowser(await host.As(Role.BureauLeader), proven: true);
        var shown = (await Rows(head)).Single(row => row.Item.Text("group") == "depart");
        await host.InScope(services =>
            services
                .GetRequiredService<MattersDb>()
                .Tasks.Where(each => each.Id == task)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.State, TaskState.Returned))
        );

        (await Sign(head, "countersignature", "sign", null, shown).Done()).Each("refused", "why").ShouldBe(["任务已有变动，须打开后单独签批。"]);
        (await RowOf(head, shown.Item.Id())).Item.Text("group").ShouldBe("seal");
        (await wang.Read("/api/workbench/signing")).GetProperty("rows").GetArrayLength().ShouldBe(0);
        await head.Take($"/api/countersignatures/{shown.Item.Id()}", "take-back", new { reason = "任务已退回" }).Done();
    }
}
