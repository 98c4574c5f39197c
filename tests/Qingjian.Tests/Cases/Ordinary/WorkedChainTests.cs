using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>A whole case, day by day, through HTTP: COD exceeded on 2026-09-08 to the payment day 2026-11-09.</summary>
[Drives(
    typeof(CloseWithCase),
    typeof(DecideDoubt),
    typeof(EditPublication),
    typeof(EndTaskWithCase),
    typeof(PublishDecision),
    typeof(RecordReinspection),
    typeof(WithdrawDecision)
)]
public abstract class WorkedChainTests(HostFixture host)
{
    [Fact]
    public async Task The_chain_of_september_to_november_2026_has_exactly_its_dates()
    {
        var story = await CaseStory.Begin(host);

        story.Day(9, 16);
        await story.ProposeFiling();
        (await story.Clock("case_filing"))["dueOn"]!.GetValue<string>().ShouldBe("2026-09-23");
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        (await story.Read(story.Leader))["case"]!["number"]!.GetValue<string>().ShouldMatch(@"^演环立〔2026〕\d+号$");
        (await story.Clock("decision"))["dueOn"]!.GetValue<string>().ShouldBe("2026-12-15");
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });

        var order = await story.Act(story.Officer, "order-rectification", new { content = "立即停止超标排放，排查生化系统并恢复正常运行", due = "2026-09-30" });
        await story.Serve(story.Officer, order["paperId"]!.GetValue<string>(), new(2026, 9, 16));
        var reinspection = await story.Clock("daily_reinspection");
        reinspection["dueOn"]!.GetValue<string>().ShouldBe("2026-10-16");

        await story.AssessAndReport();
        await story.ReviewAndNotify();
        var file = await story.Read(story.Leader);
        file["case"]!["notice"]!["hearingOffered"]!.GetValue<bool>().ShouldBeTrue();
        (await story.Clock("statement"))["dueOn"]!.GetValue<string>().ShouldBe("2026-10-20");
        (await story.Clock("hearing_request"))["dueOn"]!.GetValue<string>().ShouldBe("2026-10-20");

        story.Day(10, 16);
        await story.Act(
            story.Officer,
            "reinspection",
            new
            {
                on = "2026-10-16",
                finding = "corrected",
                note = "复查时总排口达标",
            }
        );

        story.Day(10, 20);
        await story.Refused(story.Leader, "decide", new { }, "window-open");
        await story.Discuss();
        story.Day(10, 23);
        var decision = await story.Act(story.Leader, "decide", new { });
        decision["paperNumber"]!.GetValue<string>().ShouldMatch(@"^演环罚〔2026〕\d+号$");
        (await story.Clock("service"))["dueOn"]!.GetValue<string>().ShouldBe("2026-11-03");
        await story.Serve(story.Officer, decision["paperId"]!.GetValue<string>(), new(2026, 10, 23));
        var pay = await story.Clock("pay_fine");
        pay["dueOn"]!.GetValue<string>().ShouldBe("2026-11-09");
        pay["unshiftedOn"]!.GetValue<string>().ShouldBe("2026-11-07");
        pay["working"]!.AsArray().Select(l => l!.GetValue<string>()).ShouldContain(l => l.Contains("顺延", StringComparison.Ordinal));

        await host.DeliverEvents();
        var waiting = (await story.Legal.GetFromJsonAsync<JsonNode>("/api/publications?state=prepared"))!["items"]!
            .AsArray()
            .Single(p => p!["caseId"]!.GetValue<string>() == story.Case)!;
        waiting["dueOn"]!.GetValue<string>().ShouldBe("2026-11-03");
        var publication = waiting["id"]!.GetValue<string>();
        story.Day(11, 3);
        var inbox = (await story.Legal.GetFromJsonAsync<JsonNode>("/api/inbox?kind=决定公开"))!["items"]!
            .AsArray()
            .Single(item => item!["id"]!.GetValue<string>() == publication)!;
        inbox["dueAt"]!.GetValue<DateTimeOffset>().ShouldBe(new(2026, 11, 3, 23, 59, 59, 999, TimeSpan.FromHours(8)));
        var text = await Publication();
        var facts = await Facts();
        // What a person writes back in is personal data all the same, and is hidden like the rest. What is doubtful a person decides.
        await MattersScene.Post(
            story.Legal,
            $"/api/publications/{publication}/edit",
            new
            {
                key = "facts",
                text = facts + "联系电话13800138000，由王师傅接听。",
                version = Version(text),
            }
        );
        (await Facts()).ShouldEndWith("联系电话***，由某师傅接听。");
        await Decide("王师傅", hidden: false);
        (await Facts()).ShouldEndWith("联系电话***，由王师傅接听。");
        await Decide("王师傅", hidden: true);
        (
            await Refused(
                "decide",
                new
                {
                    words = "13800138000",
                    hidden = false,
                    version = Version(await Publication()),
                }
            )
        ).ShouldBe("no-doubt");
        text = await Publication();
        (await Refused("publish", new { compared = false, version = Version(text) })).ShouldBe("not-compared");
        // The program dies right after the publication: the event was written with it, and the next start delivers the event to the case.
        await host.Services.GetRequiredService<Dispatcher>().StopAsync(default);
        var published = await story.Legal.PostAsJsonAsync($"/api/publications/{publication}/publish", new { compared = true, version = Version(text) });
        published.IsSuccessStatusCode.ShouldBeTrue(await published.Content.ReadAsStringAsync());
        (await PublishedOn(story)).ShouldBeNull();
        await host.DeliverEvents();
        (await PublishedOn(story)).ShouldBe("2026-11-03");

        story.Day(11, 9);
        await story.Refresh();
        await story.Act(
            story.Officer,
            "payments",
            new
            {
                on = "2026-11-09",
                principal = 390000,
                lateFee = 0,
                receiptNo = "NO.0001",
                channel = "银行",
            }
        );
        await story.Act(story.Officer, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "罚款缴清，已改正" });
        var task = await story.Visited();
        using var lead = await host.As(Role.EnforcementLead, "611000", name: "支队长");
        (
            await MattersScene.CodeOf(
                await lead.PostAsJsonAsync($"/api/tasks/{task}/send-back", new { version = await MattersScene.TaskVersion(lead, task), reason = "照片不清" })
            )
        ).ShouldBe("task-in-case");
        var problem = await host.InScope(async all =>
        {
            var what = new ListProblem.NewProblem(ProblemSource.Inspection, CaseStory.County, story.EnterpriseId, "某公司", "总排口", "超标", new(2026, 9, 9));
            var made = await all.GetRequiredService<ListProblem>().Make(what with { TaskId = task }, default);
            var workflow = all.GetRequiredService<Workflow<Problem>>();
            await workflow.Commit(made, workflow.BeginCreate(made, "list", "测试数据", default));
            return made.Id;
        });
        (await story.Read(story.Leader))["openProblems"]![0]!["id"]!.GetValue<string>().ShouldBe(problem);
        await story.Act(story.Leader, "close", new { });
        (await story.Leader.Read($"/api/problems/{problem}")).GetProperty("thing").Text("state").ShouldBe("closed");
        (await lead.GetFromJsonAsync<JsonNode>($"/api/tasks/{task}"))!["state"]!.GetValue<string>().ShouldBe("closed");
        (await story.Read(story.Leader))["case"]!["state"]!.GetValue<string>().ShouldBe("closed");

        // The supervision order it all began with is closed, and says what came of it.
        await host.DeliverEvents();
        var supervision = (await story.Leader.GetFromJsonAsync<JsonNode>($"/api/orders/{story.OrderId}"))!;
        supervision["state"]!.GetValue<string>().ShouldBe("closed");
        supervision["closeNote"]!.GetValue<string>().ShouldContain("罚款390000元");
        supervision["steps"]!.AsArray().Single(s => s!["kind"]!.GetValue<string>() == "order.close")!["path"]!
            .GetValue<string>()
            .ShouldBe($"/cases/{story.Case}");

        using var anybody = host.Anonymous();
        var page = await anybody.GetStringAsync($"/api/public/decisions/{publication}");
        page.ShouldContain("演示丹江水质净化有限公司");
        page.ShouldContain("390000元");
        foreach (var secret in new[] { "贾明亮", "610102199001011237", "13800138000", "东新路", "301室", "A12B45", "秦雪峰", "顾长河", "吕桐" })
            page.ShouldNotContain(secret);

        var shown = await Publication();
        (
            await Refused(
                "edit",
                new
                {
                    key = "facts",
                    text = "改",
                    version = Version(shown),
                }
            )
        ).ShouldBe("publication-state");
        (await Refused("withdraw", new { reason = " ", version = Version(shown) })).ShouldBe("reason-missing");
        await MattersScene.Post(
            story.Legal,
            $"/api/publications/{publication}/withdraw",
            new { reason = "当事人名称有误，更正后重新公开", version = Version(shown) }
        );
        (await Publication())["steps"]!
            .AsArray()
            .Select(step => step!["kind"]!.GetValue<string>())
            .ShouldBe(["publication.withdraw", "publication.publish", "publication.decide", "publication.decide", "publication.edit", "publication.prepare"]);
        await host.DeliverEvents();
        (await PublishedOn(story)).ShouldBeNull();
        var noted = (await story.Read(story.Leader))["steps"]!
            .AsArray()
            .Where(s => s!["kind"]!.GetValue<string>() == "case.published")
            .Select(s => s!["title"]!.GetValue<string>());
        noted.ShouldBe(["决定书已公开（罗法）", "决定书撤回公开（罗法）"], ignoreOrder: true);

        var withdrawn = await anybody.GetFromJsonAsync<JsonNode>($"/api/public/decisions/{publication}");
        withdrawn!["withdrawnReason"]!.GetValue<string>().ShouldBe("当事人名称有误，更正后重新公开");
        withdrawn["party"].ShouldBeNull();
        await MattersScene.Post(
            story.Legal,
            $"/api/publications/{publication}/edit",
            new
            {
                key = "party",
                text = "演示丹江水质净化有限责任公司",
                version = Version(await Publication()),
            }
        );
        await MattersScene.Post(story.Legal, $"/api/publications/{publication}/publish", new { compared = true, version = Version(await Publication()) });
        var again = (await anybody.GetFromJsonAsync<JsonNode>($"/api/public/decisions/{publication}"))!;
        (again["party"]!.GetValue<string>(), again["withdrawnAt"], again["withdrawnReason"]).ShouldBe(("演示丹江水质净化有限责任公司", null, null));
        (await Publication())["withdrawnReason"].ShouldBeNull();
        await host.DeliverEvents();
        (await PublishedOn(story)).ShouldBe("2026-11-09");

        async Task<string> Facts() =>
            (await Publication())["fields"]!.AsArray().Single(f => f!["key"]!.GetValue<string>() == "facts")!["after"]!.GetValue<string>();

        async Task Decide(string words, bool hidden) =>
            await MattersScene.Post(
                story.Legal,
                $"/api/publications/{publication}/decide",
                new
                {
                    words,
                    hidden,
                    version = Version(await Publication()),
                }
            );

        async Task<JsonNode> Publication() => (await story.Legal.GetFromJsonAsync<JsonNode>($"/api/publications/{publication}"))!;

        async Task<string> Refused(string act, object body) =>
            (await (await story.Legal.PostAsJsonAsync($"/api/publications/{publication}/{act}", body)).Content.ReadFromJsonAsync<JsonNode>())![
                "code"
            ]!.GetValue<string>();

        static long Version(JsonNode publication) => publication["version"]!.GetValue<long>();
    }

    private static async Task<string?> PublishedOn(CaseStory story) => (await story.Read(story.Leader))["case"]!["publishedOn"]?.GetValue<string>();
}

[Trait("run", "quick")]
public sealed class WorkedChainOnSqlite(SqliteHost host) : WorkedChainTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class WorkedChainOnPostgres(PostgresHost host) : WorkedChainTests(host), IClassFixture<PostgresHost>;
