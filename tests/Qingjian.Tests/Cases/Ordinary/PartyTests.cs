using System.Net;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Registry;
using Qingjian.Tests.Cases.SpotPenalties;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

[Drives(typeof(ApprovePartyChange), typeof(RefusePartyChange), typeof(FileResponsible), typeof(ForgoResponsible), typeof(FollowLinked))]
public abstract class PartyTests(HostFixture host)
{
    private const string Identity = "610102198503152216",
        Firm = "演示丹江水质净化有限公司",
        Home = "商州区沙河子镇演示村三组17号";

    private static readonly object Report = new
    {
        course = "现场检查并询问",
        conclusion = "事实清楚",
        warning = false,
        withFine = true,
        other = Array.Empty<string>(),
        complex = false,
        publicInterest = false,
    };

    [Fact]
    public async Task A_farmer_of_the_register_who_was_taken_for_a_firm_gets_his_hearing_once_a_head_has_approved_the_correction()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150_000);
        await story.ReviewAndNotify();
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            var source = await db.Enterprises.SingleAsync(each => each.Id == story.EnterpriseId);
            (source.Name, source.CreditCode) = ("丁大山养殖场", null);
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });
        await story.Rewrite(stored => stored.Party = stored.Party with { Name = "丁大山养殖场", CreditCode = null });
        (await story.Read(story.Leader))["case"]!["notice"]!["hearingOffered"]!.GetValue<bool>().ShouldBeFalse();
        (await story.Leader.GetStringAsync($"/api/cases/{story.Case}/quality")).ShouldContain("当事人的类别未确认");

        var farmer = new
        {
            form = "naturalPerson",
            name = "丁大山",
            idNumber = Identity,
            address = Home,
            reason = "没有营业执照",
        };
        await story.Act(story.Officer, "correct-party", farmer);
        await story.Refused(story.Leader, "decide", new { }, "party-pending");
        await story.Act(story.Leader, "refuse-party-change", new { reason = "请先核对" });
        (await story.Read(story.Leader))["case"]!["party"]!["name"]!.ToString().ShouldBe("丁大山养殖场");
        await story.Act(story.Officer, "correct-party", farmer);
        (await story.Try(story.Officer, "approve-party-change", new { reason = "同意" })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        await story.Act(story.Leader, "approve-party-change", new { reason = "同意" });
        var file = await story.Read(story.Leader);
        file["case"]!["state"]!.ToString().ShouldBe("investigating");
        file["steps"]!.ToJsonString().ShouldNotContain(Identity);

        await story.AssessAndReport(150_000);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Act(story.Officer, "notice", new { });
        var notice = await story.Text("DOC18H");
        notice.ShouldContain($"当事人姓名：丁大山\n身份证件号码：{Identity}\n住址：{Home}");
        notice.ShouldContain("你有权要求听证");
        notice.ShouldNotContain("法定代表人");
        notice.ShouldNotContain("（单位）");
    }

    [Fact]
    public async Task The_manager_is_fined_in_a_case_of_his_own_that_shares_the_evidence_and_is_hidden_from_the_firm()
    {
        var story = await CaseStory.Begin(host);
        await File(story, null);
        var firms = story.Case;
        await Weigh(story, 300_000);
        (await story.Officer.Read($"/api/cases/{firms}")).GetProperty("goal").Each("lacks", "what").ShouldContain(LinkedCases.Step);
        await story.Act(story.Officer, "file-responsible", new { persons = new[] { Manager(Identity) }, reason = "他决定投产" });
        await story.Refused(story.Officer, "file-responsible", new { persons = new[] { Manager(Identity) }, reason = "又一次" }, "act-twice");
        var his = (await story.Officer.Read($"/api/cases/{firms}/linked")).Each("cases", "id").Single();

        (await story.Read(story.Leader))["responsiblePersons"]![0]!.ToString().ShouldBe("丁大山（总经理）");
        await story.Act(story.Officer, "evidence", await Piece(story, "营业执照", "当事人的身份"));
        await story.Act(story.Officer, "evidence", await Piece(story, "任命书"));
        var first = (await story.Read(story.Leader))["evidence"]![0]!["evidence"]!["id"]!.ToString();
        await story.Act(
            story.Officer,
            "exclude-evidence",
            new
            {
                evidenceId = first,
                ground = "unlawful",
                reason = "一人检查",
            }
        );
        await story.Act(story.Officer, "basis", new { key = "V027/code", reason = "重新核对" });

        await story.TurnTo(his);
        var file = await story.Read(story.Leader);
        file["evidence"]![0]!["excluded"].ShouldNotBeNull();
        file["evidence"]!.AsArray()[^1]!["evidence"]!["name"]!.ToString().ShouldBe("任命书");
        file["steps"]!.AsArray().ShouldContain(step => step!["title"]!.ToString().Contains("选定法律依据：生态环境法典第1100条"));
        file["elements"]!.AsArray().ShouldContain(each => each!["element"]!["id"]!.ToString() == "responsibility");
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        var team = new
        {
            name = "专案",
            aim = "查清责任",
            @sealed = true,
        };
        await story.Refused(story.Leader, "begin-special", team, "seal-linked");
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        await story.Act(story.Officer, "evidence", await Piece(story, "会议纪要"));
        (await story.Leader.GetStringAsync($"/api/cases/{firms}")).ShouldContain("会议纪要");
        await Weigh(story, 60_000);
        await story.Refused(story.Officer, "assess", Fine(300_000), "fine-over");
        await story.Act(story.Officer, "submit-report", Report);
        await story.ReviewAndNotify();
        (await story.Text("DOC18H")).ShouldContain("你有权要求听证");
        await story.Discuss();
        story.Day(10, 23);
        await story.Serve(story.Officer, (await story.Act(story.Leader, "decide", new { }))["paperId"]!.ToString(), new(2026, 10, 23));

        var decision = await story.Text("DOC25");
        decision.ShouldContain($"经我局调查，{Firm}");
        decision.ShouldContain($"丁大山任{Firm}总经理");
        decision.ShouldContain($"证明{Firm}的身份");
        decision.ShouldContain("第一千一百条");
        decision.ShouldNotContain("责令你");
        (await story.Party.GetAsync($"/api/my/cases/{his}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await story.Party.GetAsync($"/api/papers/{await story.Paper("DOC25")}")).IsSuccessStatusCode.ShouldBeFalse();
        (await story.Party.Box("done")).ShouldNotContain(his);
        var (text, deeds) = await host.InScope(async all =>
            (
                await all.GetRequiredService<IDecisions>().Find(his, default),
                await ActivatorUtilities
                    .CreateInstance<CaseConduct>(all)
                    .ListComplianceRecords("penalty", [story.EnterpriseId], new(2026, 1, 1), new(2026, 12, 31), default)
            )
        );
        deeds.ShouldBeEmpty();
        var published = string.Concat(PublicText.BuildFields(text!).Select(field => field.After));
        published.ShouldContain("丁大山");
        foreach (var hidden in new[] { Identity, Home, Firm })
            published.ShouldNotContain(hidden);
    }

    [Fact]
    public async Task The_manager_alone_is_fined_in_his_own_range_and_a_firm_alone_needs_a_reason()
    {
        // The manager of the test above has his own case for this act, and nobody is fined twice.
        const string identity = "610102197908223313";
        var story = await CaseStory.Begin(host);
        await File(story, new { persons = new[] { Manager(identity) }, alone = true });
        var file = (await story.Read(story.Leader))["case"]!;
        (file["party"]!["name"]!.ToString(), file["enterpriseId"]).ShouldBe(("丁大山", null));
        await Weigh(story, 50_000);
        await story.Refused(story.Officer, "assess", Fine(40_000), "fine-under");
        await story.Act(story.Officer, "begin-interview", new { person = "丁大山", capacity = "party" });
        var talk = (await story.Read(story.Officer))["tracks"]!.AsArray()[^1]!["id"]!.ToString();
        var offered = (await story.Officer.Read($"/api/interviews/{talk}/draft")).GetProperty("text");
        "identity address employer".Split(' ').Select(field => offered.GetProperty(field).ToString()).ShouldBe([identity, Home, Firm]);

        var other = await CaseStory.Begin(host);
        await File(other, null);
        await Weigh(other, 300_000);
        var sound = new
        {
            document = "验收意见",
            conforms = true,
            published = true,
            faithful = true,
        };
        await other.Act(other.Officer, "review-monitor", sound);
        await other.Refused(other.Officer, "submit-report", Report, "ordered-by-law");
        await other.Act(other.Officer, "forgo-responsible", new { reason = "责任人员已死亡" });
        await other.Act(other.Officer, "submit-report", Report);
        (await other.Text("DOC16")).ShouldContain("责任人员已死亡");

        // The seal of the firm's case takes in his.
        await other.Act(other.Officer, "file-responsible", new { persons = new[] { Manager(identity) }, reason = "另有责任人员" });
        var his = (await other.Officer.Read($"/api/cases/{other.Case}/linked")).Each("cases", "id").Single();
        (await other.Reviewer.GetAsync($"/api/cases/{his}")).StatusCode.ShouldBe(HttpStatusCode.OK);
        var team = new
        {
            name = "专案",
            aim = "查清责任",
            @sealed = true,
        };
        await other.Act(other.Leader, "begin-special", team);
        (await other.Reviewer.GetAsync($"/api/cases/{his}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await other.Leader.Read($"/api/cases/{his}")).GetProperty("sealed").GetBoolean().ShouldBeTrue();
    }

    [Fact]
    public async Task On_the_spot_a_trader_has_the_limit_of_a_citizen_and_is_named_with_his_operator()
    {
        var story = await CaseStory.Begin(host);
        await story.Visited();
        var party = new
        {
            form = "individualBusiness",
            name = "顺达洗砂场",
            representative = "丁大山",
            idNumber = Identity,
            address = "沙河子镇",
        };
        (await SummaryTests.Decide(story, new { party, fine = 201 }).Code()).ShouldBe("spot-limit");
        var id = (await SummaryTests.Decide(story, new { party, fine = 200 }).Done()).Id();
        var paper = await host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Set<Paper>().SingleAsync(each => each.OwnerId == id && each.Code == "DOC27")
        );
        var lines = PaperContent.FromJson(paper.Content).Blocks.OfType<Paragraph>().Select(each => each.Text).ToList();
        lines.ShouldContain("经营者：丁大山");
        lines.ShouldNotContain(line => line.Contains("你（单位）"));
    }

    private static async Task File(CaseStory story, object? responsible)
    {
        story.Day(9, 16);
        var request = new
        {
            causeCode = "V027",
            reason = "未经验收即投产",
            facts = "扩建的生产线配套的环境保护设施未经验收即投入生产",
            responsible,
            conditions = new FilingConditions(true, true, true, true),
        };
        await story.TurnTo((await story.Officer.PostAsJsonAsync($"/api/clues/{story.Clue}/case", request, StoredJson.Options).Done()).Id());
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
    }

    private static async Task Weigh(CaseStory story, decimal yuan)
    {
        await story.Act(story.Officer, "basis", new { key = "V027/code", reason = "发生在法典施行之后" });
        await story.Act(story.Officer, "assess", Fine(yuan));
    }

    private static object Manager(string idNumber) =>
        new
        {
            name = "丁大山",
            position = "总经理",
            idNumber,
            address = Home,
        };

    private static object Fine(decimal confirmed) =>
        new
        {
            tableId = (string?)null,
            choices = Array.Empty<object>(),
            adjustment = "none",
            adjustmentPercent = 0,
            confirmed,
            reason = "初次违法",
        };

    private static async Task<object> Piece(CaseStory story, string name, string proves = "丁大山决定投产")
    {
        using var form = new MultipartFormDataContent { { new StringContent($"%PDF-1.4\n{name}\n%%EOF"), "file", $"{name}.pdf" } };
        return new
        {
            kind = "documentary",
            name,
            fileId = (await story.Officer.PostAsync("/api/files", form).Done()).Id(),
            takenOn = "2026-09-16",
            provider = Firm,
            proves,
            monitoringReport = false,
        };
    }
}

[Trait("run", "full")]
public sealed class PartyOnSqlite(SqliteHost host) : PartyTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PartyOnPostgres(PostgresHost host) : PartyTests(host), IClassFixture<PostgresHost>;
