using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Measures;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Measures.MeasureSteps;

namespace Qingjian.Tests.Cases.Measures;

// 查封扣押
public sealed partial class MeasureTests
{
    [Fact]
    [Trait("run", "quick")]
    public async Task A_seizure_is_refused_without_each_step_with_the_article_named()
    {
        var story = await Investigating(host);
        foreach (
            var (change, code, article) in new (object, string, string)[]
            {
                (new { groundId = "over-standard" }, "no-ground", "查封扣押办法第四条"),
                (new { things = Array.Empty<object>() }, "list-missing", "行政强制法第二十四条"),
                (new { things = Things(sort: "存款") }, "not-seizable", "《生态环境法典》第五十二条"),
                (new { related = false }, "unrelated", "行政强制法第二十三条"),
                (new { notSeizedElsewhere = false }, "seized-already", "行政强制法第二十三条"),
            }
        )
            await story.Refused(story.Officer, "propose-seizure", Proposal().With(change), code, article);

        await story.Cause("V005");
        var seizure = await story.Begins(story.Officer, "propose-seizure", Proposal(groundId: "evasion"), "seizures");
        var twin = await story.Begins(story.Officer, "propose-seizure", Proposal(groundId: "evasion"), "seizures");
        await seizure.Refused(story.Officer, "seize", story.Sealed(), "not-approved", "查封扣押办法第十三条");
        await seizure.Refused(story.Leader, "refuse", Why, "seizure-required", "查封扣押办法第四条");
        await seizure.Refused(story.Leader, "extend", Complex, "act-not-allowed", "行政强制法第二十五条");
        await seizure.Act(story.Leader, "approve", Why);
        await twin.Refused(story.Leader, "approve", Why, "seized-already", "行政强制法第二十三条");
        foreach (
            var (change, code, article) in new (object, string, string)[]
            {
                (new { seals = Array.Empty<string>() }, "no-seal", "查封扣押办法第十条"),
                (new { rightsTold = false }, "rights-not-told", "行政强制法第十八条"),
                (new { attendee = "" }, "no-attendee", "行政强制法第十八条"),
                (new { presence = "absent" }, "no-witness", "行政强制法第十八条"),
                (new { presence = "refused", witness = "吕桐" }, "witness-involved", "行政强制法第十八条"),
                (new { presence = "absent", witness = "李村长" }, "not-summoned", "行政强制法第十八条"),
                (
                    new
                    {
                        presence = "absent",
                        witness = "李村长",
                        summons = "未通知当事人到场",
                    },
                    "not-summoned",
                    "行政强制法第十八条"
                ),
                (new { noStatement = false }, "not-heard", "行政强制法第十八条"),
                (new { statement = "水泵用于消防" }, "not-heard", "行政强制法第十八条"),
            }
        )
            await seizure.Refused(story.Officer, "seize", story.Sealed().With(change), code, article);
        using var stranger = await host.As(Role.EnforcementOfficer, "611000");
        await seizure.Refused(stranger, "seize", story.Sealed(), "not-handler", "承办人");

        var absent = story
            .Sealed()
            .With(
                new
                {
                    presence = "absent",
                    summoned = true,
                    summons = "9时电话通知厂长，其拒绝到场",
                }
            );
        var officer = (await story.Read(story.Leader))["case"]!["roles"]![0].Text("name");
        await seizure.Refused(story.Officer, "seize", absent.With(new { witness = $"执法人员{officer}" }), "witness-involved", "行政强制法第十八条");
        await seizure.Act(story.Officer, "seize", absent.With(new { witness = "李村长" }));
        (await story.Words("DOC31")).ShouldContain("9时电话通知厂长");
        (await story.Words("DOC31")).ShouldContain("见证人：李村长");
        await seizure.Serve();
        await story.Refused(story.Officer, "propose-seizure", Proposal(), "seized-already", "行政强制法第二十三条");
        await twin.Refused(story.Officer, "seize", story.Sealed().With(new { urgency = "正在排放" }), "seized-already", "行政强制法第二十三条");
        // What is only proposed is nobody's business but the agency's.
        (await story.Party.GetFromJsonAsync<JsonArray>($"/api/my/cases/{story.Case}/measures"))!.Single()!["facts"].Text("id").ShouldBe(seizure.Id);
        (await story.Party.GetStringAsync($"/api/sources/{story.EnterpriseId}")).ShouldNotContain(twin.Id);
        story.Day(9, 16, 11);
        await twin.Act(story.Leader, "refuse", Why.With(new { exemptionId = "utility" }));
        (await twin.Says("state")).ShouldBe("dropped");
        (await story.Words("DOC29")).ShouldContain("查封、扣押办法》第六条不予实施");
        (await host.Anonymous().GetStringAsync("/api/public/seizures?size=200")).ShouldNotContain(twin.Id);
    }

    [Fact]
    public void The_code_widens_what_may_be_seized_and_why_from_its_first_day()
    {
        var law = host.Services.GetRequiredService<MeasureLaw>();
        var (before, after) = (law.On(new(2026, 8, 14)), law.On(new(2026, 8, 15)));

        before.SeizableSorts.ShouldBe(["设施", "设备"]);
        after.SeizableSorts.ShouldContain("场所");
        before.Find(GroundFor.Seizure, "evidence").ShouldBeNull();
        after.Find(GroundFor.Seizure, "evidence")!.Article.ShouldBe("生态环境法典第52条");
    }

    [Fact]
    public async Task Complete_case_with_a_seizure_that_is_prolonged_once_and_loses_its_days_of_testing()
    {
        var story = await Investigating(host);
        var seizure = await story.Seized();
        (await story.Words("DOC30")).ShouldContain("至2026年10月16日止");
        (await story.Plain("DOC30")).ShouldContain("至2026年10月16日止");
        (await story.Title("DOC29"), await story.Title("DOC30"), await story.Title("DOC31")).ShouldBe(("查封审批表", "查封决定书及清单", "查封现场笔录"));
        story.Day(9, 21);
        await seizure.Act(story.Officer, "tell-test", await story.Tested("2026-09-22", "2026-09-24"));
        (await seizure.Says("endsOn")).ShouldBe("2026-10-16", "days that were not told count");
        await seizure.Serve();
        (await seizure.Says("endsOn")).ShouldBe("2026-10-19");

        await seizure.Act(story.Party, "apply-for-release", new { reason = "已拆除软管" });
        (await seizure.Clock("seizure_release_check")).Text("dueOn").ShouldBe("2026-09-29");
        await seizure.Refused(story.Party, "apply-for-release", Why, "release-asked", "查封扣押办法第十九条");
        await seizure.Refused(story.Leader, "uphold", Uncorrected, "not-checked", "查封扣押办法第十九条");
        await seizure.Act(story.Officer, "report", new { reason = "软管仍在" });
        await seizure.Act(story.Leader, "uphold", Uncorrected);
        await seizure.Act(
            story.Officer,
            "report-broken-seal",
            new
            {
                on = "2026-09-21",
                reason = "封条被撕",
                police = "商州公安分局",
            }
        );
        (await story.Words("DOC33P")).ShouldContain("第二十三条");

        await story.Assessed();
        await story.ReviewAndNotify();
        (await story.Leader.Step("urged", seizure.Id)).ShouldBeNull();
        story.Day(10, 14);
        (await story.Leader.Step("urged", seizure.Id)).ShouldBe("即将期满，延长或解除", "its 25th day");
        await seizure.Act(story.Leader, "extend", Complex);
        (await story.Words("DOC32")).ShouldContain("延长三十日，至2026年11月18日止");
        await seizure.Refused(story.Leader, "extend", Complex, "extended-once", "行政强制法第二十五条");
        await seizure.Serve();

        await story.Decided(discussed: false);
        await story.Settle();
        await story.Refused(story.Officer, "propose-closing", Performed, "track-open", "行政强制法第二十七条");
        await seizure.Act(story.Officer, "apply-for-release", new { reason = "已改正", receivedOn = "2026-10-22" });
        await seizure.Act(story.Leader, "release", Why.With(new { ground = "corrected" }));
        (await seizure.Clock("seizure_release_serve")).Text("dueOn").ShouldBe("2026-10-28");
        await story.Refused(story.Officer, "propose-closing", Performed, "track-open", "查封扣押办法第二十一条");
        await seizure.Serve();
        await story.Close();

        var shown = (await host.Anonymous().GetFromJsonAsync<JsonNode>("/api/public/seizures?size=200"))!["items"]!
            .AsArray()
            .Single(one => one.Text("id") == seizure.Id);
        (shown.Text("from"), shown.Text("extendedOn"), shown.Text("endedOn")).ShouldBe(("2026-09-16", "2026-10-14", "2026-10-23"));
    }

    [Fact]
    public async Task Complete_case_with_a_seizure_that_is_overdue_and_goods_that_nobody_claims()
    {
        var story = await Investigating(host);
        var seizure = await story.Seized("impounding");
        await story.Assessed();
        await story.ReviewAndNotify();
        story.Day(10, 16, 23);
        await seizure.Act(story.Officer, "tell-test", await story.Tested("2026-10-16", "2026-10-30"));
        await story.Watch();
        (await seizure.Says("state")).ShouldBe("seized");
        story.Day(10, 17, 0);
        await seizure.Refused(story.Leader, "extend", Complex, "seizure-overdue", "行政强制法第二十五条");
        await seizure.Serve();
        await story.Watch();
        (await seizure.Says("state"), await seizure.Says("endsOn")).ShouldBe(("overdue", "2026-10-16"));
        await seizure.Refused(story.Leader, "extend", Complex, "seizure-overdue", "第二十八条");
        (await story.Leader.Step("urged", seizure.Id)).ShouldBe("立即解除");

        story.Day(10, 19);
        await seizure.Act(story.Leader, "release", Why.With(new { ground = "expired" }));
        (await seizure.Clock("seizure")).Text("result").ShouldBe("已解除（逾期3日）");
        await seizure.Serve();
        await seizure.Act(story.Officer, "announce", new { reason = "无人应答", medium = "市局网站" });
        (await seizure.Clock("seizure_claim")).Text("dueOn").ShouldBe("2026-12-18");
        await story.Decided(discussed: false);
        await story.Settle();
        await story.Refused(story.Officer, "propose-closing", Performed, "track-open", "行政强制法第二十八条");
        story.Day(12, 19);
        await story.Watch();
        (await seizure.Says("state")).ShouldBe("unclaimed");
        await seizure.Act(story.Officer, "hand-back", new { on = "2026-12-19", receiver = "赵雨" });
        await story.Close();
    }

    [Fact]
    public async Task An_urgent_seizure_that_the_head_refuses_is_released_and_served_although_the_case_ends()
    {
        var story = await Investigating(host);
        var seizure = await story.Begins(story.Officer, "propose-seizure", Proposal(), "seizures");
        await seizure.Act(story.Officer, "seize", story.Sealed().With(new { urgency = "正在拆走设备" }));
        (await seizure.Clock("seizure_backfill"))["dueAt"]!.GetValue<DateTimeOffset>().ShouldBe(CaseStory.Beijing(2026, 9, 17, 10));
        await seizure.Act(story.Leader, "refuse", Why);
        (await story.Words("DOC33")).ShouldContain("《行政强制法》第十九条");
        await story.Refresh();
        await story.Act(story.Leader, "terminate", Why);
        await seizure.Serve();
        (await seizure.Says("state")).ShouldBe("ended");
        await story.Close("终止调查");
    }

    [Fact]
    public async Task A_second_seizure_of_the_same_thing_is_neither_proposed_nor_approved_however_it_is_typed_until_there_is_a_new_violation()
    {
        var story = await Investigating(host);
        await story.Cause("V005");
        var first = await story.Begins(story.Officer, "propose-seizure", Proposal(), "seizures");
        var second = await story.Begins(story.Officer, "propose-seizure", Proposal("impounding", "evasion"), "seizures");
        await first.Act(story.Leader, "approve", Why);
        await story.Refresh();
        await story.Refused(story.Officer, "propose-seizure", Proposal(), "seized-already", "行政强制法第二十三条");
        await first.Act(story.Officer, "seize", story.Sealed());
        await second.Refused(story.Leader, "approve", Why, "seized-already", "行政强制法第二十三条");
        foreach (var (name, model) in new[] { ("潜水 泵", "ｗｑ－２５"), ("潜水泵", "") })
            await story.Refused(story.Officer, "propose-seizure", Listing(Thing(name, "1台", model)), "seized-already", "行政强制法第二十三条");
        await story.Begins(story.Officer, "propose-seizure", Listing(Thing("潜水泵", "1台", "WQ40")), "seizures");

        // The law demands a seizure here, and still the head needs no other ground to refuse the second.
        story.Day(9, 16, 11);
        await second.Act(story.Leader, "refuse", Why);
        (await story.Words("DOC29")).ShouldContain("依据《行政强制法》第二十三条不予实施");
        await first.Act(story.Leader, "release", Why.With(new { ground = "corrected" }));
        await story.Refresh();
        await story.Refused(story.Officer, "propose-seizure", Listing(Thing("1号潜水泵", "1台")), "seized-before", "行政强制法第二十五条");
        story.Day(9, 21);
        await story.Cause("V005", "2026-09-20");
        await story.Seized();
    }

    [Fact]
    public async Task Some_things_are_released_and_handed_back_while_the_rest_stays_and_papers_and_lists_say_which()
    {
        var story = await Investigating(host);
        var asked = Listing(Thing("潜水泵", "2台"), Thing("废液", "10桶"), Thing("软管", "若干")).With(new { kind = "impounding" });
        var seizure = await story.Begins(story.Officer, "propose-seizure", asked, "seizures");
        await seizure.Act(story.Leader, "approve", Why);
        await seizure.Refused(story.Leader, "release-part", Parts((1, null)), "act-not-allowed", "行政强制法第二十八条");
        await seizure.Act(story.Officer, "seize", story.Sealed().With(new { seals = new List<string> { "封1", "封2", "封3" } }));
        await seizure.Serve();

        story.Day(9, 21);
        await seizure.Refused(story.Leader, "release-part", Parts(), "list-missing", "行政强制法第二十八条");
        await seizure.Refused(story.Leader, "release-part", Parts((4, null)), "list-missing", "行政强制法第二十八条");
        await seizure.Refused(story.Leader, "release-part", Parts((1, 2), (2, null), (3, null)), "release-all", "行政强制法第二十八条");
        await seizure.Refused(story.Leader, "release-part", Parts((1, null)).With(new { ground = "noViolation" }), "release-all", "行政强制法第二十八条");
        await seizure.Refused(story.Leader, "release-part", Parts((2, 11)), "part-amount", "现有10桶");
        await seizure.Refused(story.Leader, "release-part", Parts((3, 1)), "part-amount", "现有若干");
        await seizure.Act(story.Party, "apply-for-release", new { reason = "水泵用于消防" });
        await seizure.Act(story.Officer, "report", new { reason = "水泵和四桶清水与本案无关" });
        await seizure.Act(story.Leader, "release-part", Parts((1, null), (2, 4)));
        var decision = await story.Words("DOC33R");
        foreach (
            var said in new[]
            {
                "水泵用于消防",
                "清单一所列的潜水泵2台、废液4桶与违法行为无关。依据《行政强制法》第二十八条第一款第二项",
                "废液6桶、软管若干尚不具备解除的条件，继续扣押，期限仍至2026年10月16日止",
            }
        )
            decision.ShouldContain(said);
        (await seizure.Says("state"), await seizure.Says("application")).ShouldBe(("seized", null));
        (await seizure.Clock("seizure_release_check")).Text("result").ShouldBe("部分解除");
        (await seizure.Clock("seizure_release_serve")).Text("dueOn").ShouldBe("2026-09-24");

        var back = new { on = "2026-09-21", receiver = "赵雨" };
        await seizure.Refused(story.Officer, "hand-back-part", back, "release-not-served", "查封扣押办法第二十一条");
        await seizure.Serve();
        await seizure.Refused(story.Officer, "hand-back", back, "act-not-allowed", "查封扣押办法第二十一条");
        await seizure.Act(story.Officer, "hand-back-part", back);
        (await seizure.Read())["releases"]![0].Text("returnedOn").ShouldBe("2026-09-21");
        (await story.Leader.GetStringAsync("/api/seizures/export?format=csv")).ShouldContain("废液6桶、软管若干,潜水泵2台、废液4桶");
        var own = (await story.Party.GetFromJsonAsync<JsonArray>($"/api/my/cases/{story.Case}/measures"))!.Single();
        own.Text("demands").ShouldEndWith("尚余废液6桶、软管若干。");
        own!["facts"]!["partsReleasedOn"]![0]!.ToString().ShouldBe("2026-09-21");
        await story.Refresh();
        await story.Refused(story.Officer, "propose-seizure", Listing(Thing("废液", "1桶")), "seized-already", "行政强制法第二十三条");
        await story.Refused(story.Officer, "propose-seizure", Listing(Thing("潜水泵", "2台")), "seized-before", "行政强制法第二十五条");

        // A part that is neither served nor fetched when the rest is released keeps its own clock, and is announced with the rest.
        await seizure.Act(story.Leader, "release-part", Parts((2, null)));
        await seizure.Act(story.Leader, "release", Why.With(new { ground = "corrected" }));
        (await story.Words("DOC33")).ShouldContain("尚余废液6桶。");
        await seizure.Serve();
        (await seizure.Clocks("seizure_release_serve")).Select(clock => clock.Text("result")).ShouldBe(["已送达", "已送达", "已送达"]);
        await seizure.Act(story.Officer, "announce", new { reason = "无人应答", medium = "市局网站" });
        var notice = await story.Words("DOC33N");
        (notice.Contains("封1", StringComparison.Ordinal), notice.Contains("封3", StringComparison.Ordinal)).ShouldBe((false, true));
        await seizure.Act(story.Officer, "hand-back", back);
        (await seizure.Says("state"), (await seizure.Read())["releases"]![1].Text("returnedOn")).ShouldBe(("ended", "2026-09-21"));

        static object Parts(params (int Line, int? Amount)[] parts) =>
            Why.With(new { ground = "unrelated", parts = parts.Select(part => new { line = part.Line, amount = part.Amount }) });
    }

    private static HeldThing Thing(string name, string quantity, string model = "") => new(name, quantity, model, "调节池旁", "设备");

    private static JsonObject Listing(params HeldThing[] things) => Proposal().With(new { things });
}
