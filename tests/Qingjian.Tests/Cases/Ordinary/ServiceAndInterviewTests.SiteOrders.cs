using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// Orders that are made on a visit.
public abstract partial class ServiceAndInterviewTests
{
    private const string Firm = "演示丹江水质净化有限公司";

    [Fact]
    [Trait("run", "quick")]
    public async Task An_order_from_the_phone_keeps_its_day_and_is_known_to_the_later_case_and_its_decision()
    {
        var story = await CaseStory.Begin(host);
        var sent = await SiteOrder(story, stop: "立即停止违法行为，并");
        story.Day(9, 12);
        (await story.Second.PostAsJsonAsync("/api/site-orders", sent).Code()).ShouldBe("visit-unknown");
        await Send(story, sent);
        var path = await Send(story, sent);

        var order = await story.Leader.Read(path);
        order.GetProperty("thing").GetProperty("doubts").GetString().ShouldBeNull();
        order.Each("papers", "printedOn").ShouldBe(["2026-09-09", "2026-09-12"]);
        var text = await Words(story, order.Each("papers", "id").First());
        text.ShouldContain("《生态环境法典》第一千一百零七条");
        text.ShouldContain("申请行政复议");
        await story.Leader.Take(path, "review").Done();

        await story.ToServed();
        (await story.Leader.Read(path)).GetProperty("thing").Text("state").ShouldBe("inCase");
        $"{(await story.Clock("daily_reinspection"))["dueOn"]}".ShouldBe("2026-10-09");
        var recheck = (await story.Leader.Read("/api/workbench/team?step=复查")).GetProperty("items").EnumerateArray().Single(row => row.Id() == story.Case);
        recheck.GetProperty("dueAt").GetDateTimeOffset().ShouldBe(BeijingTime.EndOf(new(2026, 10, 9)));
        var decision = await Words(story, await story.Paper("DOC25"));
        decision.ShouldContain($"我局已于2026年9月9日向你（单位）送达《责令改正违法行为决定书》（{sent["number"]}），责令于2026年9月24日前改正。");
        decision.ShouldNotContain("立即改正上述违法行为");
        (await Contents(story)).ShouldContain("送达凭证（责令改正违法行为决定书）");

        // Served on the 9th and still going on at the 20th: eleven days.
        await story.Act(
            story.Officer,
            "reinspection",
            new
            {
                on = "2026-09-20",
                finding = "continuing",
                note = "仍然超标",
            }
        );
        await story.Act(story.Officer, "propose-daily-fine", new { reason = "拒不改正" });
        (await story.Leader.Read($"/api/cases/{story.Case}")).ToString().ShouldContain("提请按日连续处罚：11日");
        (await story.Leader.Take(path, "revoke", new { reason = "条款有误" }).Code()).ShouldBe("order-fined");
    }

    [Fact]
    public async Task An_order_from_the_phone_without_a_case_is_followed_up_and_its_slips_are_corrected()
    {
        var story = await CaseStory.Begin(host);
        var sent = await SiteOrder(story);
        var other = sent.DeepClone();
        other["mendBy"] = "2026-09-25";
        (await story.Officer.PostAsJsonAsync("/api/site-orders", other).Code()).ShouldBe("order-incomplete");
        var path = await Send(story, sent);
        var id = path.Split('/')[^1];
        using var foreign = await host.As(Role.EnforcementOfficer, "611021");
        (await foreign.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        foreach (var part in new[] { "open", "history" })
        {
            (await story.Leader.Read($"/api/sources/{story.EnterpriseId}/{part}")).ToString().ShouldContain($"/site-orders/{id}");
            (await story.Party.Read($"/api/sources/{story.EnterpriseId}/{part}")).ToString().ShouldNotContain(id);
        }

        story.Day(10, 10);
        (await story.Second.Box("urged")).ShouldContain(id);
        (await story.Second.Read("/api/workbench/team?step=复查")).ToString().ShouldContain(id);
        await Correct(story, path, "servedOn", "2026-09-10");
        (await story.Second.Box("urged")).ShouldNotContain(id);
        (await Words(story, (await story.Leader.Read(path)).Each("papers", "id").Last())).ShouldContain("本回证更正");

        var problem = await host.InScope(async all =>
        {
            var record = await all.GetRequiredService<MattersDb>().Inspections.SingleAsync(each => each.ClueId == story.Clue);
            var what = new ListProblem.NewProblem(ProblemSource.Inspection, record.Division, story.EnterpriseId, Firm, "总排口", "超标", new(2026, 9, 9));
            var made = await all.GetRequiredService<ListProblem>().Make(what with { TaskId = record.TaskId }, default);
            var workflow = all.GetRequiredService<Workflow<Problem>>();
            await workflow.Commit(made, workflow.BeginCreate(made, "list", "测试数据", default));
            return made.Id;
        });
        string[] fileIds = [await MattersScene.Upload(story.Second, "复查.png", 77)];
        (await Reinspect("2026-09-09", "corrected").Code()).ShouldBe("reinspection-day");
        await Reinspect("2026-09-20", "continuing").Done();
        (await story.Leader.Read(path)).GetProperty("thing").Text("state").ShouldBe("open");
        (await StateOfProblem()).ShouldBe("assigned");
        var assigned = await host.InScope(all => all.GetRequiredService<MattersDb>().Set<Problem>().SingleAsync(each => each.Id == problem));
        var second = new FollowOrder.Ordered("第二份", "停止排放", new(2026, 10, 20), false, null, null);
        FollowOrder.GetNextState(assigned, second).ShouldBeNull();
        FollowOrder.GetNextState(assigned, second with { Replaces = true }).ShouldBe(ProblemState.Assigned);
        await Reinspect("2026-09-28", "corrected").Done();
        (await StateOfProblem()).ShouldBe("mended");
        // After 退回整改 the same re-inspection does not submit it again.
        assigned.MendedAt = assigned.ListedAt;
        FollowOrder.GetNextState(assigned, second with { CorrectedOn = new DateOnly(2026, 9, 28) }).ShouldBeNull();
        await story.Leader.Take(path, "reopen", new { reason = "结果选错" }).Done();
        (await StateOfProblem()).ShouldBe("assigned");
        await Reinspect("2026-09-28", "continuing").Done();
        await story.Leader.Take(path, "close", new { reason = "另行立案" }).Done();
        await story.ProposeFiling();
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        $"{(await story.Clock("daily_reinspection"))["doneOn"]}".ShouldBe("2026-09-28");
        (await Contents(story)).ShouldContain("复查笔录");

        async Task<string> StateOfProblem()
        {
            await host.InScope(async all =>
            {
                await all.GetRequiredService<Qingjian.Cases.Ordinary.SiteOrders.UpdateOrderedProblems>().Run(default);
                return true;
            });
            return (await story.Leader.Read($"/api/problems/{problem}")).GetProperty("thing").Text("state");
        }

        Task<HttpResponseMessage> Reinspect(string on, string finding) =>
            story.Second.Take(
                path,
                "reinspect",
                new
                {
                    on,
                    finding,
                    note = "现场查看",
                    fileIds,
                }
            );
    }

    [Fact]
    public async Task The_review_of_an_order_replaces_the_verification_of_its_visit()
    {
        var story = await CaseStory.Begin(host);
        var task = await story.Visited();
        await host.InScope(all =>
            all.GetRequiredService<MattersDb>()
                .Inspections.Where(each => each.ClueId == story.Clue)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.TaskId, task))
        );
        var wrong = await Send(story, await SiteOrder(story));
        (await FollowOrders()).ShouldBe(("feedback", false));
        await story.Leader.Take(wrong, "revoke", new { reason = "条款有误" }).Done();
        (await FollowOrders()).ShouldBe(("feedback", true));
        await story.Leader.Take(await Send(story, await SiteOrder(story)), "review").Done();
        (await FollowOrders()).ShouldBe(("closed", false));

        async Task<(string State, bool IsAsked)> FollowOrders()
        {
            await host.InScope(async all =>
            {
                await all.GetRequiredService<Qingjian.Cases.Ordinary.SiteOrders.UpdateOrderedTasks>().Run(default);
                return true;
            });
            return ((await story.Leader.Read($"/api/tasks/{task}")).Text("state"), (await story.Leader.Box("todo")).Contains(task));
        }
    }

    [Fact]
    public async Task A_wrong_order_from_the_phone_is_kept_doubted_and_revoked_and_a_late_one_joins_its_case()
    {
        var story = await CaseStory.Begin(host);
        var (wrong, right) = (await SiteOrder(story, "丹江净水厂"), await SiteOrder(story));
        wrong["keys"] = new JsonArray("V003/repealed");
        await story.ToInvestigation();

        var path = await Send(story, wrong);
        var thing = (await story.Leader.Read(path)).GetProperty("thing");
        (thing.Text("state"), thing.Text("doubts")[..4]).ShouldBe(("open", "所引条文"));
        await story.Officer.Take(path, "join", new { reason = "同一当事人" }).Done();
        await story.Leader.Take(path, "revoke", new { reason = "当事人名称有误" }).Done();
        (await story.Read(story.Leader))["orders"]!.AsArray().ShouldBeEmpty();
        var revocation = (await story.Leader.Read(path)).GetProperty("papers").EnumerateArray().Single(each => each.Text("code") == "ORDER-REVOKE").Id();
        (await story.Officer.Read("/api/field/papers")).Each("papers", "id").ShouldContain(revocation);
        await Signed(story, revocation, Receipt(9, 16)).Done();
        (await story.Officer.Read("/api/field/papers")).Each("papers", "id").ShouldNotContain(revocation);

        (await story.Leader.Read(await Send(story, right))).GetProperty("thing").Text("caseId").ShouldBe(story.Case);
        $"{(await story.Read(story.Leader))["orders"]!.AsArray().Single()!["servedOn"]}".ShouldBe("2026-09-09");
    }

    [Fact]
    public async Task An_order_from_the_phone_is_put_into_the_case_of_another_visit_unless_their_rounds_overlap()
    {
        var first = await CaseStory.Begin(host);
        var (one, other) = (await Send(first, await SiteOrder(first)), await Send(first, await SiteOrder(first)));
        var later = await CaseStory.Begin(host);
        await later.ToInvestigation();
        var join = new { reason = "复查后立案", caseNumber = $"{(await later.Read(later.Leader))["case"]!["number"]}" };

        (await first.Officer.Take(one, "join", join).Code()).ShouldBe("not-handler");
        await later.Officer.Take(one, "join", join).Done();
        (await later.Officer.Take(other, "join", join).Code()).ShouldBe("order-open");
        (await later.Read(later.Leader))["orders"]!.AsArray().Count.ShouldBe(1);
    }

    [Fact]
    public async Task An_order_that_is_made_online_takes_the_next_number_and_gives_the_filing_its_party_and_cause()
    {
        var story = await CaseStory.Begin(host);
        var sent = await SiteOrder(story);
        var number = (await Number(story.Officer, 0).Done()).Text("number");
        number.ShouldStartWith("演环责改〔2026〕");
        (await Number(story.Officer, 0).Done()).Text("number").ShouldBe(number);
        (await Number(story.Second, 0)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await Number(story.Officer, 5).Code()).ShouldBe("order-numbers");

        sent["number"] = number;
        foreach (var text in new[] { "住所：商州区工业路1号", "负责人：吕桐", $"当事人名称：{Firm}" })
            sent["lines"]!.AsArray().Insert(0, new JsonObject { ["kind"] = "flush", ["text"] = text });
        await Send(story, sent);
        (await story.Legal.Read($"/api/paper-numbers?q={number}")).ToString().ShouldContain(number);
        var draft = await story.Officer.Read($"/api/clues/{story.Clue}/case-draft");
        (draft.GetProperty("party").Text("form"), draft.Text("orderedCause")).ShouldBe(("otherOrganisation", "V003/code"));
        draft.GetProperty("sources").Text("party").ShouldContain(number);
        (await Number(story.Officer, 1).Done()).Text("number").ShouldNotBe(number);

        Task<HttpResponseMessage> Number(HttpClient who, int served) =>
            who.PostAsJsonAsync("/api/field/order-number", new { notebookId = $"{sent["notebookId"]}", served });
    }

    [Fact]
    public async Task A_number_that_was_typed_on_the_phone_is_not_given_again_and_a_doubled_one_is_still_filed()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var notebookId = await OnPhone(story);
        var issuer = (await story.Officer.Read("/api/field/order-wording")).GetProperty("content").GetProperty("issuers")[0];
        issuer.GetProperty("leads").EnumerateArray().Select(lead => lead.GetString()).ShouldContain("演环责改");
        var reserved = await Reserve(0);
        var last = int.Parse(reserved["演环责改〔2026〕".Length..^1], System.Globalization.CultureInfo.InvariantCulture);

        // The next of the series, typed as the program writes it and then as people do.
        (await Filed(Written(last + 1))).Number.ShouldBe(Written(last + 1));
        (await Reserve(1)).ShouldBe(Written(last + 2));
        (await Filed($"演环责改字[2026]第0{last + 3}号")).Doubts.ShouldNotContain("文号");
        var office = await CaseStory.Begin(host);
        await office.ToInvestigation();
        var ordered = await office.Act(office.Officer, "order-rectification", new { content = "达标排放", due = "2026-09-30" });
        $"{ordered["paperNumber"]}".ShouldBe(Written(last + 4));

        // The party holds each of these, so each is filed with its own words.
        foreach (var (typed, count) in new[] { (Written(last + 4), 1), (Written(last + 4), 2), ($"演环责改[2026]0{last + 4}号", 1), (Written(last + 1), 1) })
        {
            var (number, doubts) = await Filed(typed);
            number.ShouldBe($"{typed}（重号{count}）");
            doubts.ShouldContain($"本件登记为{number}");
        }
        (await Filed(reserved)).Number.ShouldBe(reserved);
        (await Reserve(2)).ShouldBe(Written(last + 5));

        static string Written(int sequence) => $"演环责改〔2026〕{sequence}号";

        async Task<string> Reserve(int served) =>
            (await story.Officer.PostAsJsonAsync("/api/field/order-number", new { notebookId, served }).Done()).Text("number");

        async Task<(string Number, string Doubts)> Filed(string number)
        {
            var sent = await SiteOrder(story);
            sent["number"] = number;
            await story.Officer.PostAsJsonAsync("/api/site-orders", sent).Done();
            await story.Officer.PostAsJsonAsync("/api/site-orders", sent).Done();
            var id = Qingjian.Cases.Ordinary.Serving.SignedReceipt.RowId(story.OfficerId, $"{sent["id"]}");
            var order = await story.Leader.Read($"/api/site-orders/{id}");
            var paper = order.GetProperty("papers").EnumerateArray().Single(each => each.Text("code") == "DOC15");
            order.GetProperty("thing").Text("number").ShouldBe(number);
            return (paper.Text("number"), order.GetProperty("thing").GetProperty("doubts").GetString() ?? "");
        }
    }

    private static async Task<string> Send(CaseStory story, JsonNode order)
    {
        await story.Officer.PostAsJsonAsync("/api/site-orders", order).Done();
        return $"/api/site-orders/{(await story.Leader.Read($"/api/site-orders?q={order["number"]}")).Each("items", "id").Single()}";
    }

    // What a phone sends for the story's visit of 9 September, made of the wording that it took along.
    private async Task<JsonNode> SiteOrder(CaseStory story, string partyName = Firm, string stop = "")
    {
        var wording = (await story.Officer.Read("/api/field/order-wording")).GetProperty("content");
        var ground = wording.GetProperty("grounds").EnumerateArray().Single(each => each.Text("key") == "V003/code");
        string[] lines =
        [
            $"当事人名称：{partyName}",
            .. ground.GetProperty("paragraphs").EnumerateArray().Select(each => each.GetString()!),
            $"依据{ground.Text("penalty")}、{wording.Text("power")}的规定，现责令你单位{stop}于2026年9月24日前完成以下改正：",
            "达标排放。",
            wording.GetProperty("issuers")[0].Text("remedies"),
        ];
        return JsonSerializer.SerializeToNode(
            new
            {
                id = NewId.Make(),
                notebookId = await OnPhone(story),
                number = $"演环现责改〔2026〕09090700-{Guid.NewGuid().ToString()[..8]}号",
                madeAt = CaseStory.Beijing(2026, 9, 9, 7),
                partyName,
                cause = ground.Text("name"),
                keys = new[] { ground.Text("key") },
                demand = "达标排放。",
                mendBy = "2026-09-24",
                lines = lines.Select(text => new { kind = "text", text }),
                receipt = Receipt(9, 9),
            }
        )!;
    }

    private Task<string> OnPhone(CaseStory story) =>
        host.InScope(async all =>
        {
            var record = await all.GetRequiredService<MattersDb>().Inspections.SingleAsync(each => each.ClueId == story.Clue);
            if (record.NotebookId is { } known)
                return known;
            var book = new Notebook
            {
                Id = record.NotebookId = NewId.Make(),
                Division = record.Division,
                TaskId = record.TaskId,
                Target = Firm,
                PhoneId = "",
                PersonId = story.OfficerId,
                PersonName = "秦雪峰",
                Sent = new(record.TaskId, record.Crew, new(2026, 9, 9), null, null),
                WrappedKey = "",
                Head = "",
            };
            var workflow = all.GetRequiredService<Workflow<Notebook>>();
            await workflow.Commit(book, workflow.BeginCreate(book, "open", "测试数据", default));
            return book.Id;
        });
}
