using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Mobile;
using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Cases.Redress;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Judgement;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.ImportedHistory;
using Qingjian.Tests.Cases.SpotPenalties;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>What the papers of a case quote, the proof of their service, an interview in the office, and a review that is handed in.</summary>
[Drives(
    typeof(ReviewSiteOrder),
    typeof(ReinspectSiteOrder),
    typeof(ReopenSiteOrder),
    typeof(RevokeSiteOrder),
    typeof(JoinCase),
    typeof(FileReceipt),
    typeof(ProveService),
    typeof(ProveSpotService),
    typeof(BeginInterview),
    typeof(FinishInterview),
    typeof(UnfixInterview),
    typeof(FileInterview),
    typeof(InterviewDraft),
    typeof(ReceiveReview),
    typeof(ReceiveSpotReview),
    typeof(AwaitPassingOn),
    typeof(PassReviewOn),
    typeof(RecordOwnCorrection),
    typeof(WithdrawReviewApplication)
)]
public abstract partial class ServiceAndInterviewTests(HostFixture host)
{
    private static readonly object Application = new { on = "2026-09-10", claim = "请求撤销处罚决定" };

    [Fact]
    public async Task Complete_case_whose_papers_quote_the_law_and_whose_service_is_proved_later()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var order = $"{(await story.Act(story.Officer, "order-rectification", new { content = "停止超标排放", due = "2026-10-20" }))["paperId"]}";
        var number = $"{(await Read(story, $"/api/papers/{order}"))["number"]}";
        var blank = await Said(story, $"/api/papers/{order}/receipt");
        blank.ShouldContain(number);
        blank.ShouldContain("演示丹江");
        blank.ShouldNotMatch("2026年|吕桐|秦雪峰");
        (await story.Officer.GetByteArrayAsync($"/api/papers/{order}/receipt/docx")).ShouldNotBeEmpty();
        var scan = await MattersScene.Upload(story.Officer, "回证.png", 31);
        await story.Refused(story.Officer, $"papers/{order}/prove", new { fileId = scan }, "not-served");

        await story.Serve(story.Officer, order, new(2026, 9, 16));
        (await Said(story, $"/api/cases/{story.Case}/quality")).ShouldContain("责令改正违法行为决定书的送达缺签名的送达回证");
        await story.Act(story.Officer, $"papers/{order}/prove", new { fileId = scan });
        (await Said(story, $"/api/cases/{story.Case}/quality")).ShouldNotContain("送达缺");
        (await Read(story, $"/api/papers/{order}/receipt"))["sheet"].ShouldBeNull();
        var better = await MattersScene.Upload(story.Officer, "清楚的回证.png", 32);
        await story.Refused(story.Officer, $"papers/{order}/prove", new { fileId = better }, "required");
        await story.Act(story.Officer, $"papers/{order}/prove", new { fileId = better, reason = "原扫描件不清楚" });
        (await Said(story, $"/api/cases/{story.Case}/dossier/contents")).ShouldContain("送达凭证（责令改正违法行为决定书）");
        (await story.Legal.GetAsync($"/api/files/{better}")).StatusCode.ShouldBe(HttpStatusCode.OK);

        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        await story.Act(story.Leader, "decide", new { });
        foreach (var code in new[] { "DOC15", "DOC16", "DOC18H", "DOC25" })
        {
            var text = await Said(story, $"/api/papers/{await story.Paper(code)}");
            text.ShouldMatch("第一百五十一条规定：“排放污染物.*第一千一百零七条[^“]*规定：“[^”]*十万元以上一百万元以下", code);
            text.Contains("法定罚款幅度为10万元以上100万元以下").ShouldBe(code != "DOC15", code);
        }
        (await Said(story, $"/api/papers/{await story.Paper("DOC25")}")).ShouldMatch($"已于2026年9月16日向你[^《]*送达《责令改正违法行为决定书》（{number}）");
    }

    [Fact]
    public async Task An_interview_is_typed_in_the_office_signed_and_filed_as_evidence()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        story.Day(9, 21, 16);
        await story.Act(story.Officer, "begin-interview", new { person = "吕桐", capacity = "party" });
        var talk = await LastTrack(story, "interviews");
        (await Said(story, $"{talk}/draft")).ShouldContain("这是我们的执法证件");
        await story.Officer.Ask(talk, "finish", new { }).Barred("interview-incomplete", "第1、2、3问");

        var text = new
        {
            person = "吕桐",
            identity = "E12345678",
            place = "执法大队询问室",
            from = CaseStory.Beijing(2026, 9, 21, 14),
            to = CaseStory.Beijing(2026, 9, 21, 15),
            rightsTold = true,
            rows = new[] { new { asked = "当天为什么超标？", answered = "加药泵坏了。" } },
        };
        using var stranger = await host.As(Role.EnforcementOfficer, CaseStory.County);
        await Save(stranger, talk, text).Barred("not-handler", "承办人");
        await Save(story.Second, talk, text).Taken();
        (await story.Officer.PutAsJsonAsync($"{talk}/draft", new { version = 0, text })).StatusCode.ShouldBe(HttpStatusCode.Conflict);
        await story.Officer.Ask(talk, "finish", new { }).Taken();
        await Save(story.Officer, talk, text).Barred("interview-fixed", "退回修改");
        await story.Officer.Ask(talk, "reopen", new { reason = "被询问人要求核对" }).Taken();
        await story.Officer.Ask(talk, "finish", new { }).Taken();
        (await Said(story, $"{talk}/sheet")).ShouldMatch("14时.*秦雪峰.*顾长河.*E12345678.*第五十五条.*申请回避.*加药泵坏了.*校验码");
        var signed = new { fileIds = new[] { await MattersScene.Upload(story.Officer, "笔录.png", 33) }, proves = "超标的原因" };
        await story.Officer.Ask(talk, "file", signed).Taken();
        var piece = (await story.Read(story.Leader))["evidence"]!.AsArray()[^1]!["evidence"]!;
        $"{piece["name"]} {piece["kind"]} {piece["takenOn"]}".ShouldBe("对吕桐的《调查询问笔录》 partyStatement 2026-09-21");
        (await Said(story, $"/api/cases/{story.Case}/quality")).ShouldNotContain("缺调查询问笔录");

        await story.Refresh();
        await story.Act(story.Officer, "begin-interview", new { person = "王五", capacity = "witness" });
        var second = await LastTrack(story, "interviews");
        await Save(story.Officer, second, text).Taken();
        await story.Officer.Ask(second, "finish", new { }).Barred("interview-incomplete", "个别进行");
        await story.Officer.Ask(second, "drop", new { reason = "证人没有到场" }).Taken();
    }

    [Fact]
    public async Task A_decision_on_the_spot_sends_to_review_first_and_an_application_is_passed_on_in_its_time()
    {
        var story = await CaseStory.Begin(host);
        var spot = $"/api/spot-penalties/{(await SummaryTests.Decide(story, new { }).Taken())!["id"]}";
        var decision = (await Read(story, $"{spot}/account"))["papers"]!.AsArray().Single(each => $"{each!["code"]}" == "DOC27")!["id"];
        var text = await Said(story, $"/api/papers/{decision}");
        text.ShouldMatch("法定罚款幅度为.*第二十三条第一款第一项的规定，应当先申请行政复议.*对行政复议决定不服的.*十五日内");
        text.ShouldNotContain("六个月");
        var version = (await Read(story, spot))["version"]!.GetValue<long>();
        var fileId = await MattersScene.Upload(story.Officer, "签收的决定书.png", 34);
        await story.Officer.PostAsJsonAsync($"{spot}/papers/{decision}/prove", new { version, fileId }).Taken();

        story.Day(9, 10);
        await story.Legal.Ask(spot, "receive-review", Application).Taken();
        var application = $"/api{(await Read(story, $"{spot}/account"))["remedies"]![0]!["path"]}";
        (await Read(story, application))["thing"]!["dueAt"]!.GetValue<DateTimeOffset>().ToOffset(TimeSpan.FromHours(8)).AddSeconds(-1).Day.ShouldBe(17);
        (await story.Legal.GetStringAsync("/api/inbox?kind=复议申请")).ShouldContain(application["/api".Length..]);
        await story.Legal.Ask(spot, "receive-review", Application).Barred("remedy-open", "请先处理");
        await story.Legal.Ask(application, "correct", new { on = "2026-09-10", reason = "已告知" }).Barred("not-corrected", "第三十八条");
        await story.Legal.Ask(application, "pass-on", new { body = "演示市人民政府", reason = "事实清楚" }).Taken();
        var passed = await Read(story, application);
        passed["thing"]!["dueAt"].ShouldBeNull();
        (await Said(story, $"/api/papers/{passed["papers"]![0]!["id"]}")).ShouldMatch("演示市人民政府：.*2026年9月10日通过我局提交.*第三十二条第二款");

        await story.Legal.Ask(spot, "receive-review", Application).Taken();
        var twice = $"/api{(await Read(story, $"{spot}/account"))["remedies"]![1]!["path"]}";
        await story.Legal.Ask(twice, "withdraw", new { reason = "重复登记" }).Taken();
    }

    [Fact]
    public async Task Complete_case_that_is_archived_and_then_corrected_upon_an_application_for_review()
    {
        var story = await MoneyStory.Served(host);
        await story.Published();
        await story.Pay(390000);
        await story.Close(MoneyStory.Performed);
        story.On("2027-04-26");
        await story.Act(
            story.Officer,
            "archive",
            new
            {
                number = "2027-罚-8",
                term = "thirtyYears",
                whyIncomplete = "纸质回证随卷保存",
            }
        );
        await story.Act(story.Legal, "receive-review", new { on = "2027-04-26", claim = "监测设备当天故障" });
        var application = await LastTrack(story, "review-applications");
        await story.Act(story.Leader, "revoke-decision", new { ground = "evidence", reason = "监测数据无效" });
        await story.Legal.Ask(application, "correct", new { on = "2027-04-26", reason = "已书面告知申请人和复议机关" }).Taken();
        $"{(await Read(story, application))["thing"]!["state"]}".ShouldBe("corrected");
    }

    [Fact]
    public async Task A_visit_rests_on_the_power_to_inspect_of_its_day()
    {
        var book = await host.InScope(all => Task.FromResult(all.GetRequiredService<Rulebook>()));
        VisitNotice.CiteInspectionPower(book, new(2026, 8, 14)).ShouldEndWith("环境保护法》第二十四条");
        VisitNotice.CiteInspectionPower(book, new(2026, 8, 15)).ShouldEndWith("生态环境法典》第五十一条");
    }

    [Fact]
    public async Task A_number_that_may_be_cut_off_is_not_completed_silently()
    {
        var past = await PastStory.Begin(host);
        foreach (var (number, noted) in new[] { ("渝环罚〔2024〕1", true), ("渝环罚〔2024〕1号", false) })
        {
            var batch = await past.Check("old-decisions", $"文号,当事人,违法事实,决定日期,罚款金额（元）\n{number},{past.Firm},超标,2024-10-20,100000");
            MoneyStory.Said(JsonNode.Parse(batch.GetRawText())!).Contains("可能已被截断").ShouldBe(noted);
        }
    }

    private static async Task<JsonNode> Read(CaseStory story, string path) => (await story.Officer.GetFromJsonAsync<JsonNode>(path))!;

    private static async Task<string> Said(CaseStory story, string path) => MoneyStory.Said(await Read(story, path));

    private static async Task<string> LastTrack(CaseStory story, string kind) =>
        $"/api/{kind}/{(await story.Read(story.Leader))["tracks"]!.AsArray()[^1]!["id"]}";

    private static async Task<HttpResponseMessage> Save(HttpClient who, string talk, object text) =>
        await who.PutAsJsonAsync($"{talk}/draft", new { version = (await who.GetFromJsonAsync<JsonNode>(talk))!["version"]!.GetValue<long>(), text });
}

[Trait("run", "full")]
public sealed class ServiceAndInterviewOnSqlite(SqliteHost host) : ServiceAndInterviewTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ServiceAndInterviewOnPostgres(PostgresHost host) : ServiceAndInterviewTests(host), IClassFixture<PostgresHost>;
