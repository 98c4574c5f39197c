using System.Text.Json;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Matters.Samples;
using Qingjian.Tests.Platform.Http;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Five people take a matter to its decision. After every step each has at most one row for it, and whoever is next has exactly one.</summary>
[Drives(typeof(TakeOverTask))]
public abstract class OneTodoTests(HostFixture host)
{
    private const string Dust = "V030",
        Firm = "演示丹江水质净化有限公司";

    private readonly List<HttpClient> turns = [];
    private CaseStory story = null!;
    private MattersScene scene = null!;
    private HttpClient lead = null!;
    private HashSet<string> earlierIds = [];

    private HttpClient[] Five => [story.Leader, lead, story.Officer, story.Second, story.Legal];

    [Fact]
    public async Task A_visit_that_finds_a_violation()
    {
        await OpenCounty();
        var task = await PlanVisit();
        await Visit(task);
        (await ListSteps(lead)).ShouldBe(["核验", "交办"]);
        await Decide(task, await FindClue(task), Dust);
    }

    [Fact]
    public async Task A_complaint()
    {
        await OpenCounty();
        var order = new
        {
            channel = "cityLine",
            kind = "dust",
            division = CaseStory.County,
            place = "工业园北门",
            text = "粉尘很大",
        };
        var complaint = $"/api/complaints/{(await lead.PostAsJsonAsync("/api/complaints", order).Done()).Id()}";
        var dispatch = new
        {
            matter = "粉尘",
            enterpriseId = story.EnterpriseId,
            lead = story.OfficerId,
            second = story.SecondId,
        };
        await Expect(lead, "受理");
        await lead.Take(complaint, "accept-dispatch", dispatch).Done();
        var task = (await lead.Read($"{complaint}/progress")).GetProperty("task").Id();
        await Expect(story.Leader, "签名");
        await Visit(task);
        (await ListSteps(lead)).ShouldBe(["核验", "答复", "交办"]);
        await Decide(task, await FindClue(task), Dust);
        (await ListSteps(lead)).ShouldBe(["答复"]);

        // With the administrator's handing over to the head of the team, the county changes its account eight times.
        turns.Zip(turns.Skip(1)).Count(pair => pair.First != pair.Second).ShouldBe(7);
    }

    [Fact]
    public async Task A_sampled_visit()
    {
        await OpenCounty();
        var samples = new SampleScene(scene, lead, story.Officer, scene.OutletId);
        var sample = (await samples.Sample([$"W{NewId.Make()[^6..].ToUpperInvariant()}-01"], content => content["partyName"] = Firm))[0];
        await Expect(story.Officer, "登记结果");
        story.Day(9, 16);
        await samples.Report(sample, "report", ("总镍", "0.186"), ("总铬", "1.40"));
        await Expect(story.Officer, "告知当事人");
        await story.Officer.Take(sample, "issue-notice").Done();
        await Expect(story.Officer, "告知当事人");
        await samples.Tell(sample);
        var task = samples.TaskPath.Split('/')[^1];
        await Decide(task, await FindClue(task), "V003");
    }

    [Fact]
    public async Task A_clue_that_is_filed_without_a_visit_leaves_no_task()
    {
        await OpenCounty();
        var clue = (await scene.ClueFromExceedance(lead)).Id();
        await Expect(lead, "初核");
        var task = await scene.TaskFor(lead, clue);
        await Expect(lead, "研判");
        await Propose(clue, "V003");
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await Expect(story.Officer, "开始调查");
        (await lead.Read($"/api/tasks/{task}")).Text("state").ShouldBe("dismissed");
        (await ListSteps(lead)).ShouldBeEmpty();
    }

    private async Task OpenCounty()
    {
        story = await CaseStory.Begin(host);
        scene = new()
        {
            Host = host,
            Bureau = "",
            EnterpriseId = story.EnterpriseId,
            OutletId = await SampleToDecisionTests.RegisterOutlet(host, story.EnterpriseId),
            Wang = story.OfficerId,
            Li = story.SecondId,
            Expired = "",
            Uncertified = "",
        };
        var leadId = NewId.Make();
        (await host.As(Role.CaseReviewer, name: "杜明辉", personId: leadId)).Dispose();
        lead = await host.InBrowser(await host.As(Role.EnforcementLead, name: "杜明辉", personId: leadId));
        earlierIds = [story.Clue, .. await story.Leader.Box("todo")];
    }

    private async Task<string> PlanVisit()
    {
        var planned = new
        {
            enterpriseId = story.EnterpriseId,
            element = "air",
            matter = "夜查",
        };
        var task = (await lead.PostAsJsonAsync("/api/tasks", planned).Done()).Id();
        await Expect(lead, "派发");
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = story.OfficerId, second = story.SecondId }).Done();
        await Expect(story.Leader, "签名");
        return task;
    }

    private async Task Visit(string task)
    {
        await Expect(story.Officer, "接受");
        await story.Officer.Take($"/api/tasks/{task}", "accept").Done();
        await Expect(story.Officer, "到达现场");
        var record = await scene.Arrived(story.Officer, task);
        await Expect(story.Officer, "完成笔录并反馈");
        var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(host.Clock.GetUtcNow(), found: true))!;
        (content["partyName"], content["violation"]) = (Firm, "破碎车间没有收集粉尘。");
        await scene.Filled(story.Officer, record, content: content);
        await scene.Seal(story.Officer, record).Done();
        await Expect(story.Officer, "提出立案");
    }

    private async Task<string> FindClue(string task) => (await story.Officer.Read($"/api/tasks/{task}")).Each("clues", "id").Single();

    private async Task Propose(string clue, string causeCode)
    {
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        var filing = new
        {
            causeCode,
            reason = "检查属实。",
            secondOfficerId = story.SecondId,
            conditions,
        };
        await story.TurnTo((await story.Officer.PostAsJsonAsync($"/api/clues/{clue}/case", filing).Done()).Id());
        await Expect(story.Leader, "审批立案");
    }

    private async Task Decide(string task, string clue, string causeCode)
    {
        await Expect(story.Officer, "提出立案");
        await Propose(clue, causeCode);
        (await ListSteps(lead)).Except(["答复"]).ShouldBeEmpty("the filing has taken over the visit and its problem");
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await Expect(story.Officer, "开始调查");
        (await lead.Read($"/api/tasks/{task}")).Text("state").ShouldBe("closed");
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        if (causeCode != Dust)
            await SampleToDecisionTests.ConfirmSampling(story);
        await story.Basis($"{causeCode}/code");
        await story.Act(story.Officer, "assess", await story.ByTable(table: null, causeCode == Dust ? 30_000 : 100_000));
        await Expect(story.Officer, "调查取证、提交调查报告");
        await story.Act(story.Officer, "submit-report", ReportOf());
        await Expect(lead, "案件审查");
        await story.Act(lead, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        story.Day(10, 13);
        await Expect(story.Officer, "制作并送达事先告知书");
        var notice = await story.Act(story.Officer, "notice", new { });
        await Expect(story.Officer, "制作并送达事先告知书");
        await story.Serve(story.Officer, notice["paperId"].Word(), new(2026, 10, 13));
        await host.DeliverEvents();
        (await ListSteps(story.Officer)).ShouldNotContain("期满后作出决定");
        var coming = (await story.Officer.Read("/api/workbench/uncounted")).GetProperty("coming").EnumerateArray().Single(each => each.Id() == story.Case);
        (coming.Text("step"), BeijingTime.DayOf(coming.GetProperty("arrivedAt").GetDateTimeOffset())).ShouldBe(("期满后作出决定", new DateOnly(2026, 10, 21)));
        (await story.Read(story.Officer))["turn"]!["step"].Word().ShouldBe("期满后作出决定");
        story.Day(10, 21);
        await Expect(story.Officer, "期满后作出决定");
        await Expect(story.Leader, "期满后作出决定");
        await story.Act(story.Leader, "decide", new { });
        await Check(story.Officer, "送达决定书");
        foreach (var person in Five)
        foreach (var box in new[] { "overdue", "urged" })
            (await person.Box(box)).Intersect([task, clue]).ShouldBeEmpty();
    }

    private Task Expect(HttpClient next, string step)
    {
        turns.Add(next);
        return Check(next, step);
    }

    private async Task Check(HttpClient next, string step)
    {
        await host.DeliverEvents();
        // A browser's session would end while the days pass.
        await host.InBrowser(lead);
        foreach (var person in Five)
        {
            var (rows, badge) = (await ListRows(person), await person.Read("/api/inbox/open"));
            rows.Count(IsOfMatter).ShouldBeLessThanOrEqualTo(1, $"at {step}: {string.Join('\n', rows.Where(IsOfMatter))}");
            var (inbox, signing) = (await person.Read("/api/inbox?size=200"), await person.Read("/api/workbench/signing"));
            int[] counts =
            [
                badge.GetProperty("todo").GetInt32(),
                inbox.GetProperty("total").GetInt32(),
                inbox.GetProperty("items").GetArrayLength(),
                signing.GetProperty("rows").GetArrayLength() + signing.GetProperty("rest").GetProperty("total").GetInt32(),
            ];
            counts.ShouldAllBe(count => count == rows.Count);
            badge.GetProperty("ofOthers").GetInt32().ShouldBe(rows.Count(row => row.GetProperty("ofAnotherPost").GetBoolean()));
            badge.GetProperty("overdue").GetInt32().ShouldBe((await person.Read("/api/inbox?box=overdue&size=200")).GetProperty("items").GetArrayLength());
        }
        var row = (await ListRows(next)).Where(IsOfMatter).ShouldHaveSingleItem(step);
        row.GetProperty("ofAnotherPost").GetBoolean().ShouldBeFalse();
        var own = row.StepsOfRow().Where(each => !each.GetProperty("ofAnotherPost").GetBoolean()).ToList();
        own.Select(each => each.Text("step")).ShouldContain(step);
        own.Select(each => each.GetProperty("dueAt").Deserialize<DateTimeOffset?>() ?? DateTimeOffset.MaxValue).ShouldBeInOrder();
        if (own.Exists(each => each.Id() == story.Case && each.Text("step") == step))
            (await story.Read(next))["turn"]!["step"].Word().ShouldBe(step);
    }

    private static async Task<List<JsonElement>> ListRows(HttpClient who) => [.. (await who.Read("/api/workbench/box")).GetProperty("items").EnumerateArray()];

    private async Task<List<string>> ListSteps(HttpClient who) =>
        [.. (await ListRows(who)).Where(IsOfMatter).SelectMany(row => row.StepsOfRow()).Select(each => each.Text("step"))];

    // Signatures and new complaints name no enterprise.
    private bool IsOfMatter(JsonElement row) =>
        row.StepsOfRow()
            .Any(each =>
                !earlierIds.Contains(each.Id())
                && (
                    each.GetProperty("enterpriseId").GetString() == story.EnterpriseId
                    || each.GetProperty("type").GetString() is "countersignature" or "complaint"
                )
            );
}

[Trait("run", "full")]
public sealed class OneTodoOnSqlite(SqliteHost host) : OneTodoTests(host), IClassFixture<SqliteHost>;

/// <summary>The head of the team reads his inbox from memory.</summary>
[Trait("run", "full")]
public sealed class OneTodoInACrowd(SharedAnswerTests.OnSqlite host) : OneTodoTests(host), IClassFixture<SharedAnswerTests.OnSqlite>;

[Retold]
public sealed class OneTodoOnPostgres(PostgresHost host) : OneTodoTests(host), IClassFixture<PostgresHost>;
