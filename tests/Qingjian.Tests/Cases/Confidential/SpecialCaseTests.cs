using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Confidential;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Matters.Corrections;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Transfers.TransferStory;

namespace Qingjian.Tests.Cases.Confidential;

/// <summary>A team with its plan, and every way into a case that it has sealed.</summary>
[Drives(
    typeof(AddSpecialMember),
    typeof(BeginSpecialCase),
    typeof(EndSpecialCase),
    typeof(FinishSpecialTask),
    typeof(PlanSpecialTask),
    typeof(RemoveSpecialMember),
    typeof(SealCase),
    typeof(UnsealCase)
)]
[Trait("run", "full")]
public sealed class SpecialCaseTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly object Why = new { reason = "办案需要" };
    private static readonly object Team = new
    {
        name = "丹江专案",
        aim = "查清废水去向",
        @sealed = true,
    };

    [Fact]
    public async Task A_sealed_case_is_found_by_no_way_outside_its_team_and_by_every_way_once_it_is_unsealed()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var deputy = await host.As(Role.BureauLeader, personId: story.DeputyId);
        var before = await Evidence(story);
        var (task, record) = (await story.Visited(), $"{(await story.Read(story.Leader))["case"]!["inspectionId"]}");
        var clueNumber = $"{(await story.Leader.Get($"/api/clues/{story.Clue}"))["number"]}";
        var claim = await story.Begins("raise-damage-clue", new { harm = "鱼类死亡" });
        var convened = new
        {
            topic = "废水去向",
            heldAt = host.Clock.GetUtcNow(),
            place = "指挥中心",
            people = new[] { story.OfficerId },
            taskId = task,
        };
        var session = $"/api/joint-sessions/{(await MattersScene.Post(story.Leader, "/api/joint-sessions", convened)).GetProperty("id")}";
        await story.Leader.Does(session, "remark", new { speaker = "秦雪峰", text = "疑有暗管" });
        await story.Leader.Does(
            session,
            "decide",
            new
            {
                text = "调取管网图",
                ownerId = story.DeputyId,
                dueOn = "2027-01-20",
                visit = false,
            }
        );
        await story.Leader.Does(session, "conclude");
        var minutes = await story.Leader.Get(session);
        var slip = await story.Leader.Correct($"{minutes["thing"]!["motions"]![0]!["id"]}", ("text", "调取雨污管网图")).Done();
        var special = await story.Begins("begin-special", Team, story.Leader);
        (await story.Read(story.Leader))["sealed"]!.GetValue<bool>().ShouldBeTrue();
        var after = await Evidence(story);
        var crime = await story.Begins("propose-crime-transfer", Crime);
        var (file, number) = ($"/api/cases/{story.Case}", $"{(await story.Read(story.Leader))["case"]!["number"]}");
        string[] pages =
        [
            file,
            $"{file}/choices",
            $"{file}/crime-hints",
            $"{file}/dossier",
            $"{file}/tracks/{IdOf(crime)}",
            $"/api/papers/{await story.Paper("DOC12")}",
            $"/api/papers/{await story.Paper("CRIME-REPORT")}/docx",
            $"/api/files/{before}",
            $"/api/files/{after}",
            $"/api/clues/{story.Clue}",
            $"/api/tasks/{task}",
            $"/api/inspections/{record}",
            session,
            $"/api/corrections/{slip.Id()}",
            $"/api/papers/{minutes["papers"]![0]!["id"]}",
            claim,
            special,
            crime,
            $"{crime}/parts",
        ];
        (string Path, string Sign)[] lists =
        [
            ("/api/cases?size=200", story.Case),
            ("/api/case-tallies?filed=true&size=200", story.Case),
            ("/api/cases/export?format=csv", number),
            ($"/api/search?q={Uri.EscapeDataString(number)}", story.Case),
            ("/api/inbox?box=todo&size=200", IdOf(crime)),
            ("/api/clocks?size=200", IdOf(crime)),
            ("/api/evidence?size=200", IdOf(session)),
            ("/api/crime-transfers", IdOf(crime)),
            ("/api/crime-transfers/export?format=csv", number),
            ("/api/damage-claims", IdOf(claim)),
            ("/api/special-cases", IdOf(special)),
            ($"/api/sources/{story.EnterpriseId}/history", story.Case),
            ($"/api/sources/{story.EnterpriseId}/history", IdOf(crime)),
            ($"/api/sources/{story.EnterpriseId}/open", story.Case),
            ("/api/clues?size=200", story.Clue),
            ("/api/clues/export?format=csv", clueNumber),
            ("/api/clues?q=丹江", story.Clue),
            ("/api/tasks?size=200", task),
            ("/api/inspections?size=200", record),
            ($"/api/sources/{story.EnterpriseId}/history", story.Clue),
            ($"/api/sources/{story.EnterpriseId}/history", task),
            ($"/api/sources/{story.EnterpriseId}/history", record),
            ("/api/evidence?size=200", record),
            ("/api/evidence?size=200", story.Case),
            ("/api/evidence?size=200", IdOf(crime)),
            ("/api/evidence?size=200", after),
        ];

        await host.InScope(async all =>
        {
            await ActivatorUtilities.CreateInstance<KeepTallies>(all).Run(default);
            return 0;
        });
        await Finds(deputy, false);
        var decision = $"{minutes["thing"]!["motions"]![0]!["id"]}";
        (await deputy.Said("/api/inbox?box=todo&size=200")).ShouldNotContain(decision);
        await Finds(story.Leader, true);
        foreach (var bundle in new[] { $"case/{story.Case}", $"crime-transfer/{IdOf(crime)}", $"file/{after}" })
            (await deputy.Status($"/api/evidence/{bundle}/bundle")).ShouldBe(404, bundle);
        ((int)(await story.Try(deputy, "suspend", Why)).StatusCode).ShouldBe(404);
        (await deputy.Said($"/api/orders/{story.OrderId}")).ShouldNotMatch($"专案|{story.Case}|{story.Clue}");

        (await story.Leader.Said($"{special}/candidates")).ShouldContain(story.DeputyId);
        await story.Leader.Does(special, "add-member", new { personId = story.DeputyId, part = "审批" });
        (await deputy.Status($"/api/files/{after}")).ShouldBe(200);
        using var county = await host.As(Role.EnforcementLead, CaseStory.County);
        (await county.Status($"/api/files/{after}")).ShouldBe(404);
        await deputy.MayNot(special, "remove-member", new { personId = story.DeputyId, reason = "不再参加" }, "member-needed");
        await story.Leader.Does(special, "remove-member", new { personId = story.DeputyId, reason = "审批完毕" });
        (await deputy.Status(crime)).ShouldBe(404);
        await story.Leader.Does(special, "unseal", Why);
        await Finds(deputy, true);
        (await deputy.Said("/api/inbox?box=todo&size=200")).ShouldContain(decision);

        async Task Finds(HttpClient who, bool finds)
        {
            foreach (var path in pages)
                (await who.Status(path)).ShouldBe(finds ? 200 : 404, path);
            foreach (var (path, sign) in lists)
                (await who.GetStringAsync(path)).Contains(sign, StringComparison.Ordinal).ShouldBe(finds, $"{path} {sign}");
        }
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Complete_case_of_a_team_from_its_plan_to_its_result_in_which_the_party_keeps_what_was_served()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var special = await story.Begins(
            "begin-special",
            new
            {
                name = "丹江专案",
                aim = "查清废水去向",
                @sealed = false,
            },
            story.Leader
        );
        var result = new { result = "查明超标一日，已处罚" };
        await story.Reviewer.MayNot(
            special,
            "plan",
            new
            {
                what = "排查",
                personId = story.SecondId,
                dueOn = "2026-09-20",
            },
            "not-member"
        );
        await story.Officer.MayNot(
            special,
            "plan",
            new
            {
                what = "排查",
                personId = story.DeputyId,
                dueOn = "2026-09-20",
            },
            "member-unknown"
        );
        await story.Officer.Does(
            special,
            "plan",
            new
            {
                what = "排查管网",
                personId = story.SecondId,
                dueOn = "2026-09-20",
            }
        );
        await story.ToNotified(9, 22);
        (await story.Second.Box("urged")).ShouldContain(IdOf(special));
        await story.Leader.MayNot(special, "end", result, "task-open");
        await story.Officer.MayNot(special, "finish", new { number = 1, result = "代填" }, "task-unknown");
        await story.Second.Does(special, "finish", new { number = 1, result = "没有暗管" });
        (await story.Leader.Said(special)).ShouldContain("完成任务：排查管网（逾期2日）");

        await story.Leader.Does(special, "seal", Why);
        (await story.Reviewer.Status($"/api/cases/{story.Case}")).ShouldBe(404);
        (await story.Party.Status($"/api/my/cases/{story.Case}/papers/{await story.Paper("DOC18")}")).ShouldBe(200);
        (await story.Party.Said($"/api/my/cases/{story.Case}")).ShouldNotContain("专案");
        story.Day(10, 12);
        await story.Refresh();
        await story.DecideAndServe();
        await host.DeliverEvents();
        (await story.Legal.Said("/api/publications?size=200")).ShouldNotContain(story.Case);
        (await story.Legal.Said("/api/fines?size=200")).ShouldNotContain(story.Case);
        (await story.Leader.Said("/api/fines?size=200")).ShouldContain(story.Case);
        await story.Leader.MayNot(special, "end", result, "still-sealed");
        await story.Leader.Does(special, "unseal", Why);
        (await story.Legal.Said("/api/fines?size=200")).ShouldContain(story.Case);
        await story.Leader.MayNot(special, "seal", Why, "seal-too-late");
        await story.Leader.Does(special, "end", result);
        await story.PublishPayAndClose(150000);
    }

    [Fact]
    public async Task What_is_handed_in_before_the_seal_or_under_it_opens_for_the_team_alone_though_it_is_no_numbered_evidence()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.ToNotified(9, 22);
        var before = await Statement();
        var loose = (await story.Officer.Scan())[0];
        var special = await story.Begins("begin-special", Team, story.Leader);
        var under = await Statement();
        (await Opened(story.Reviewer)).ShouldBe([404, 404, 404]);
        (await Opened(story.Leader)).ShouldBe([404, 200, 200]);
        (await Opened(story.Officer)).ShouldBe([200, 200, 200]);
        await story.Leader.Does(special, "unseal", Why);
        (await Opened(story.Reviewer)).ShouldBe([404, 200, 200]);

        Task<int[]> Opened(HttpClient who) => Task.WhenAll(new[] { loose, before, under }.Select(id => who.Status($"/api/files/{id}")));

        async Task<string> Statement()
        {
            var fileIds = await story.Officer.Scan();
            await story.Does(story.Officer, "statement", new { text = "设备已经修复", fileIds });
            return fileIds[0];
        }
    }

    [Fact]
    public async Task A_further_visit_of_a_sealed_case_is_sent_and_made_by_the_team_and_all_it_brings_back_is_sealed()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var lead = await host.As(Role.EnforcementLead, "611000", personId: story.DeputyId);
        var outsider = (await CaseStory.Begin(host)).OfficerId;
        story.Day(9, 17);
        var special = await story.Begins("begin-special", Team, story.Leader);
        await story.Does(story.Officer, "request-visit", new { purpose = "supplement", matter = "夜间蹲守" });
        var id = $"{(await story.Read(story.Leader))["visits"]![0]!["taskId"]}";
        var task = $"/api/tasks/{id}";
        string[] waiting = ["/api/inbox?box=todo&size=200", $"/api/sources/{story.EnterpriseId}/open"];
        foreach (var path in waiting)
            (await lead.Said(path)).ShouldNotContain(id);
        await story.Leader.Does(special, "add-member", new { personId = story.DeputyId, part = "派发" });
        foreach (var path in waiting)
            (await lead.Said(path)).ShouldContain(id);
        await lead.MayNot(task, "dispatch", new { lead = story.OfficerId, second = outsider }, "not-member");
        await lead.MayNot(task, "invite", new { personId = outsider, joining = "partner" }, "not-member");
        await story.Leader.Does(special, "add-member", new { personId = outsider, part = "检查" });
        await lead.Does(task, "dispatch", new { lead = story.OfficerId, second = outsider });
        await story.Leader.MayNot(special, "remove-member", new { personId = outsider, reason = "另有安排" }, "member-busy");
        await story.Officer.Does(task, "accept");

        var scene = new MattersScene
        {
            Host = host,
            Bureau = "",
            EnterpriseId = story.EnterpriseId,
            OutletId = "",
            Wang = story.OfficerId,
            Li = outsider,
            Expired = "",
            Uncertified = "",
        };
        var (record, photo) = (await scene.Arrived(story.Officer, id), (await story.Officer.Scan())[0]);
        var shot = new
        {
            fileId = photo,
            subject = "暗管",
            proves = "夜间排放",
            takenAt = host.Clock.GetUtcNow(),
        };
        await MattersScene.Post(story.Officer, $"/api/inspections/{record}/photos", shot);
        string[] pages = [task, $"/api/inspections/{record}", $"/api/files/{photo}", $"/api/papers/{(await lead.Get(task))["papers"]![0]!["id"]}"];
        foreach (var path in pages)
            (await story.Reviewer.Status(path), await story.Leader.Status(path)).ShouldBe((404, 200), path);
        await story.Leader.Does(special, "unseal", Why);
        foreach (var path in pages)
            (await story.Reviewer.Status(path)).ShouldBe(200, path);

        // Sealed anew, it takes in what is there.
        await story.Leader.Does(special, "seal", Why);
        foreach (var path in pages)
            (await story.Reviewer.Status(path)).ShouldBe(404, path);
    }

    [Fact]
    public async Task A_visit_on_which_another_case_rests_too_stays_open_to_its_reviewer()
    {
        var (story, other) = (await CaseStory.Begin(host), await CaseStory.Begin(host));
        await story.ToInvestigation();
        await other.ToInvestigation();
        var task = await story.Visited();
        await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<MattersDb>();
            (await db.Clues.SingleAsync(clue => clue.Id == other.Clue)).TaskId = task;
            await db.Commit(new AuditRecord("test.seed", "test", other.Clue, "测试数据"), default);
            return 0;
        });

        await story.Begins("begin-special", Team, story.Leader);

        (await other.Reviewer.Status($"/api/tasks/{task}"), await other.Reviewer.Status($"/api/clues/{other.Clue}")).ShouldBe((200, 200));
        (await other.Reviewer.Said($"/api/tasks/{task}")).ShouldNotContain(story.Clue);
    }

    [Fact]
    public async Task Of_equal_uploads_the_one_that_was_handed_in_is_sealed()
    {
        var another = await CaseStory.Begin(host);
        await another.ToInvestigation();
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        var handedIn = (await story.Officer.Scan())[0];
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        using var same = new MultipartFormDataContent
        {
            { new ByteArrayContent(await story.Officer.GetByteArrayAsync($"/api/files/{handedIn}")), "file", "另案.png" },
        };
        var forAnother = (await another.Officer.PostAsync("/api/files/", same).Done()).Id();
        await Evidence(another, forAnother);
        await Evidence(story, handedIn);

        await story.Begins("begin-special", Team, story.Leader);

        (await story.Reviewer.Status($"/api/files/{handedIn}"), await story.Reviewer.Status($"/api/files/{forAnother}")).ShouldBe((404, 200));
    }

    private static async Task<string> Evidence(CaseStory story, string? fileId = null)
    {
        fileId ??= (await story.Officer.Scan())[0];
        await story.Does(
            story.Officer,
            "evidence",
            new
            {
                kind = "documentary",
                name = "值班记录",
                fileId,
                takenOn = "2026-09-16",
                provider = "当事人",
                proves = "当班人员",
                monitoringReport = false,
            }
        );
        return fileId;
    }
}
