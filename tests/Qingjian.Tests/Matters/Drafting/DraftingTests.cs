using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Assistant;
using Qingjian.Matters;
using Qingjian.Matters.Drafting;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Drafting;

/// <summary>Drafts of a mock that lies, from the question to the take-over.</summary>
[Trait("run", "quick")]
[Drives(typeof(AskOfLaw), typeof(DraftReply), typeof(DraftForCase), typeof(TakeDraft))]
public sealed class DraftingTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Law = "/api/statutes";

    [Fact]
    public async Task An_invented_article_and_an_invented_amount_are_caught_and_cannot_be_taken_over_undecided()
    {
        host.Clock.SetBeijing(2026, 12, 15, 9);
        await using var mock = await host.UseModel();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        using var other = await host.As(Role.EnforcementLead, "611000");
        (await lead.PostAsJsonAsync($"{Law}/ask", new { question = "红烧肉怎么做才好吃？" }).Code()).ShouldBe("draft-no-article");
        (await lead.PostAsJsonAsync($"{Law}/ask", new { question = "法典第1107条", day = "2019-01-01" }).Code()).ShouldBe("draft-no-article");
        mock.Received.ShouldBeEmpty();

        mock.Says("依据《排污许可管理条例》第三十三条，最低罚20万元，最高**500万元**。依据该条例第九十九条，并处拘留。");
        var answer = await lead.PostAsJsonAsync($"{Law}/ask", new { question = "未取得排污许可证排放污染物，最高罚500万元吗？" }).Done();
        answer.GetProperty("articles").ToString().ShouldContain("处20万元以上100万元以下的罚款");
        var draft = answer.GetProperty("draft");
        var marks = Marks(draft);
        marks.Keys.ShouldBe(["500万元", "该条例第九十九条"]);

        var (amount, article) = (new Decision(marks["500万元"], "correct", "100万元"), new Decision(marks["该条例第九十九条"], "strikeSentence"));
        (await TakeOver(lead, Law, draft).Code()).ShouldBe("draft-marks-open");
        (await TakeOver(lead, Law, draft, amount).Code()).ShouldBe("draft-marks-open");
        (await TakeOver(lead, Law, draft, amount, amount).Code()).ShouldBe("draft-decisions");
        (await TakeOver(lead, Law, draft, amount with { Text = "500 万元" }, article).Code()).ShouldBe("draft-correction");
        (await TakeOver(other, Law, draft, amount, article).Code()).ShouldBe("draft-expired");
        (await TakeOver(lead, Law, JsonSerializer.SerializeToElement(new { ticket = "不是草稿" })).Code()).ShouldBe("draft-expired");
        (await TakeOver(lead, Law, draft, amount, article).Done()).Text("text").ShouldBe("依据《排污许可管理条例》第三十三条，最低罚20万元，最高100万元。");
        host.Clock.Advance(TimeSpan.FromHours(9));
        (await TakeOver(lead, Law, draft, amount, article).Code()).ShouldBe("draft-expired");
    }

    [Fact]
    public async Task Facts_and_findings_come_from_the_record_and_the_case_says_who_confirmed_what()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await using var mock = await host.UseModel();
        var at = $"/api/cases/{story.Case}";
        (await story.Legal.PostAsJsonAsync($"{at}/draft", new { field = "facts" })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        mock.Says("2026年9月9日，我局对演示丹江水质净化有限公司进行检查，现场负责人贾明亮称9月8日进水异常，外排废水300吨。");
        var draft = await story.Officer.PostAsJsonAsync($"{at}/draft", new { field = "facts" }).Done();
        mock.Received.ShouldHaveSingleItem().ShouldContain("生化池溶解氧偏低");
        mock.Received[0].ShouldNotMatch("贾明亮|13800138000|610102199001011237|301室");
        var confirmed = new Decision(Marks(draft).ShouldHaveSingleItem().Value, "confirm");
        (await TakeOver(story.Officer, Law, draft, confirmed).Code()).ShouldBe("draft-expired");
        (await TakeOver(story.Officer, at, draft, confirmed).Done()).Text("text").ShouldEndWith("外排废水300吨。");
        var file = await story.Leader.Read(at);
        file.GetProperty("steps").ToString().ShouldContain("确认无误：300吨");
        file.GetProperty("case").GetProperty("version").GetInt64().ShouldBe(story.Version);

        await story.AssessAndReport();
        (await story.Officer.PostAsJsonAsync($"{at}/draft", new { field = "course" }).Code()).ShouldBe("draft-not-open");
        await story.ReviewAndNotify();
        const string argument = "已投入80万元整改";
        await story.Act(story.Officer, "statement", new { text = argument, fileIds = Array.Empty<string>() });
        mock.Says("当事人已投入80万元整改，仍应依据《生态环境法典》第一千一百零七条处罚。");
        Marks(await story.Officer.PostAsJsonAsync($"{at}/draft", new { field = "finding", argument }).Done()).Keys.ShouldBe(["80万元"]);
    }

    [Fact]
    public async Task Nothing_is_sent_of_a_confidential_case_or_of_an_excluded_record()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await using var mock = await host.UseModel();
        var at = $"/api/cases/{story.Case}";
        await story.Act(
            story.Leader,
            "begin-special",
            new
            {
                name = "丹江专案",
                aim = "查清去向",
                @sealed = true,
            }
        );
        (await story.Officer.PostAsJsonAsync($"{at}/draft", new { field = "facts" }).Code()).ShouldBe("assistant-confidential");
        var evidenceId = (await story.Officer.Read(at))
            .GetProperty("evidence")
            .EnumerateArray()
            .Select(each => each.GetProperty("evidence"))
            .Single(each => each.Text("origin") == "inspection")
            .Id();
        await story.Act(
            story.Officer,
            "exclude-evidence",
            new
            {
                evidenceId,
                ground = "unlawful",
                reason = "未出示证件",
            }
        );
        (await story.Officer.PostAsJsonAsync($"{at}/draft", new { field = "facts" }).Code()).ShouldBe("draft-no-record");
        mock.Received.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_reply_waits_for_the_seal_and_the_model_learns_nothing_of_the_informant_or_of_what_is_only_proposed()
    {
        host.Clock.SetBeijing(2026, 12, 15, 9);
        var scene = await MattersScene.Set(host);
        await using var mock = await host.UseModel();
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var order = new
        {
            channel = "letter",
            kind = "smoke",
            division = "611002",
            place = "厂北侧",
            text = "冒黑烟，不敢开窗。",
            name = "孙满仓",
        };
        var at = $"/api/complaints/{(await lead.PostAsJsonAsync("/api/complaints", order).Done()).Id()}";
        await lead.Take(
                at,
                "accept-dispatch",
                new
                {
                    matter = "黑烟",
                    enterpriseId = scene.EnterpriseId,
                    lead = scene.Wang,
                    second = scene.Li,
                }
            )
            .Done();
        var task = (await lead.Read($"{at}/progress")).GetProperty("task").Id();
        await wang.Take($"/api/tasks/{task}", "accept").Done();
        var record = await scene.Arrived(wang, task);
        await scene.Filled(wang, record);
        (await lead.PostAsync($"{at}/draft", null).Code()).ShouldBe("draft-not-open");
        await scene.Seal(wang, record).Done();

        mock.Says("您好！12月15日，我局到秦岭水泥有限公司检查，脱硫设施停运约3小时。\n已于12月16日罚款十万元。\n感谢您的监督。");
        var draft = await lead.PostAsync($"{at}/draft", null).Done();
        mock.Received.ShouldHaveSingleItem().ShouldNotMatch("孙满仓|不敢开窗|厂北侧|吴某|建议立案");
        Marks(draft).Keys.ShouldBe(["12月16日", "十万元"]);
        (await TakeOver(lead, at, draft, new Decision(Marks(draft)["十万元"], "strikeSentence")).Done()).Text("text").ShouldEndWith("3小时。\n感谢您的监督。");
    }

    [Fact]
    public async Task The_interview_of_an_informant_is_left_out_whole()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            var record = await db.Inspections.SingleAsync(each => each.ClueId == story.Clue);
            var talk = new Interview(
                "孙满仓",
                "",
                "",
                "办公室",
                null,
                null,
                true,
                [new("做什么工作？", "夜班操作工。"), new("还有补充吗？", "我投诉过三次。")]
            );
            record.Content = record.Content with { Other = "根据该厂门卫提供的线索查到暗管。暗管已封堵。", Interviews = [talk] };
            await db.Commit(new AuditRecord("test.seed", "test", record.Id, "测试数据"), default);
            return 0;
        });
        await using var mock = await host.UseModel();
        mock.Says("暗管已封堵。");
        await story.Officer.PostAsJsonAsync($"/api/cases/{story.Case}/draft", new { field = "facts" }).Done();
        mock.Received.ShouldHaveSingleItem().ShouldContain("暗管已封堵");
        mock.Received[0].ShouldNotMatch("夜班|门卫|投诉过");
    }

    private sealed record Decision(int Piece, string Choice, string? Text = null);

    private static Task<HttpResponseMessage> TakeOver(HttpClient who, string at, JsonElement draft, params Decision[] decisions) =>
        who.PostAsJsonAsync($"{at}/take-draft", new { ticket = draft.Text("ticket"), decisions });

    private static Dictionary<string, int> Marks(JsonElement draft) =>
        draft
            .GetProperty("pieces")
            .EnumerateArray()
            .Index()
            .Where(each => each.Item.GetProperty("check") is { ValueKind: JsonValueKind.Object } check && !check.GetProperty("found").GetBoolean())
            .ToDictionary(each => each.Item.Text("text"), each => each.Index);
}
