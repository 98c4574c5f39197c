using System.Net;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Discretion;
using Qingjian.Cases.Discretion.Lists;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.ImportedHistory;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters;
using Qingjian.Matters.Complaints;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>How the amount of a fine comes about, and how a case ends without one.</summary>
[Trait("run", "full")]
[Drives(typeof(ApproveDeviation), typeof(RefuseDeviation), typeof(ClaimGround), typeof(DropGround), typeof(AddViolation), typeof(DropViolation))]
public sealed partial class WeighingTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Water = "NR-EXCEED-WATER";

    [Fact]
    public async Task Complete_case_with_a_fine_from_the_national_sheet_and_an_approved_deviation()
    {
        var story = await Investigating(host);
        await story.Basis();
        (await story.Ask("choices"))["tables"]![0]!["id"].Word().ShouldBe(Water);
        var deviating = await story.ByTable(Water, 150000, deviation: "进水异常系上游偷排所致");
        await story.Act(story.Officer, "assess", deviating);
        var weighed = await story.Assessment();
        // 0.76 times over is grade 3; five factors at grade 1: 100,000 + 900,000 × 2 ÷ 24.
        weighed["suggested"].Amount().ShouldBe(175000);
        weighed["choices"]![0]!["source"].Word().ShouldBe("超标0.76倍");
        weighed["choices"]![0]!["evidenceIds"]!.AsArray().ShouldNotBeEmpty();
        weighed["paragraph"].Word().ShouldContain("废水类别、排放去向或区域、区域影响未查明，按最轻档计");
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "deviation-unapproved", "负责人批准");
        (await story.Leader.Get("/api/inbox?size=100"))["items"].With("id", story.Case)["step"].Word().ShouldBe("批准偏离");
        (await story.Try(story.Officer, "approve-deviation", new { reason = "自己批准自己" })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);

        await story.Act(story.Leader, "refuse-deviation", new { reason = "上游偷排没有证据" });
        (await story.Assessment()).ShouldBeNull();
        await story.Act(story.Officer, "assess", deviating);
        await story.Act(story.Leader, "approve-deviation", new { reason = "上游偷排已另案查实" });
        // The approval was for that amount.
        await story.Act(story.Officer, "assess", await story.ByTable(Water, 120000));
        await story.Refused(story.Officer, "submit-report", ReportOf(), "deviation-unapproved");
        await story.Act(story.Officer, "assess", deviating);
        await story.Act(story.Leader, "approve-deviation", new { reason = "上游偷排已另案查实" });
        await story.Act(story.Officer, "submit-report", ReportOf());
        await story.ReviewAndNotify();
        story.Day(10, 23);
        await story.RefusedBy(story.Leader, "decide", new { fine = 99999, reason = "再减一些" }, "fine-under", "行政处罚法第三十二条");
        await story.DecideAndClose(150000);
        var decision = await story.TextOf("DOC25");
        decision.ShouldContain("另考虑：进水异常系上游偷排所致");
        // The example table is no published rule, so nothing of its calculation is printed.
        decision.ShouldNotMatch("示例|基准|算得|附表|175000|超标50%");
        decision.ShouldContain("据此，经我局负责人批准，确定为150000元。");
        decision.ShouldContain("综合考虑以下情节：超标0.76倍；");
        decision.ShouldNotContain("投诉");
        decision.ShouldNotContain("”一档；");

        // The same enterprise again: the look-back window ends the day before the discovery, and begins two years before it.
        var again = await Investigating(host);
        foreach (var (found, repeats) in new[] { ("2024-09-07", 1), ("2026-09-08", 1), ("2024-09-08", 2) })
        {
            await host.InScope(all =>
                all.GetRequiredService<MattersDb>()
                    .Set<Case>()
                    .Where(caseFile => caseFile.Id == story.Case)
                    .ExecuteUpdateAsync(set =>
                        set.SetProperty(caseFile => caseFile.EnterpriseId, again.EnterpriseId).SetProperty(caseFile => caseFile.FoundOn, DateOnly.Parse(found))
                    )
            );
            (await again.Ask("weighing"))["known"].With("fact", "repeats")["value"].Amount().ShouldBe(repeats, found);
        }
        var earlier = (await story.Read(story.Leader))["case"]!["decision"]!["number"].Word();
        await again.Basis();
        object byHand = new
        {
            choices = Array.Empty<object>(),
            adjustment = "none",
            adjustmentPercent = 0,
            confirmed = 200000,
            reason = "再次违法",
        };
        foreach (var (assessment, opening) in new[] { (byHand, "另查明，"), (await again.ByTable(Water, 200000), "；") })
        {
            await again.Act(again.Officer, "assess", assessment);
            var stored = await host.InScope(all => all.GetRequiredService<MattersDb>().Set<Case>().SingleAsync(caseFile => caseFile.Id == again.Case));
            CaseText.DescribeAssessment(stored.Assessment).ShouldContain($"{opening}2024年9月8日至2026年9月7日另有环境违法记录1次（{earlier}）");
        }
        await again.RefusedBy(
            again.Officer,
            "claim-ground",
            await again.Claim("first-offence", "may", "first", "slight-harm", "corrected"),
            "condition-unmet",
            "第33条"
        );
        var like = (await again.Ask("like"))["cases"].With("path", $"/cases/{story.Case}");
        (like["fine"].Amount(), like["apart"]![0].Amount(), like["apart"]![2].Amount()).ShouldBe((150000m, 0m, 0.5m));
    }

    [Fact]
    public async Task The_file_fills_and_binds_the_grades_and_each_circumstance_is_printed_once()
    {
        var story = await Investigating(host);
        await story.Basis();
        await story.RefusedBy(story.Officer, "assess", Choose("F1", "2"), "factor-contradicted", "超标0.76倍");
        await story.RefusedBy(story.Officer, "assess", Choose("F1", "5"), "factor-contradicted", "应选“超标50%以上不足100%”");
        await story.RefusedBy(story.Officer, "assess", Choose("F5", "2"), "factor-contradicted", "选择证据");
        string[] proof = [(await story.Read(story.Officer))["evidence"]![0]!["evidence"]!["id"].Word()];
        await story.Refused(story.Officer, "assess", Choose("F1", "5", proof), "factor-contradicted");
        await story.Refused(story.Officer, "assess", Choose("F5", "2", proof), "factor-unproven");

        // The multiple is grade 3 without being chosen, and so is the water body by choice: 100,000 + 900,000 × 4 ÷ 24.
        await story.Act(story.Officer, "assess", Choose("F4", "3"));
        (await story.Assessment())["suggested"].Amount().ShouldBe(250000);
        await story.Act(story.Officer, "submit-report", ReportOf());
        var report = await story.TextOf("DOC16");
        report.ShouldContain("排放去向或区域为“Ⅲ类水体”");
        report.ShouldMatch("依照《.*行政处罚法》第五条第二款、《生态环境行政处罚办法》第四十一条裁量，综合考虑以下情节：");
        report.Split("未查到其他环境违法记录").Length.ShouldBe(2);

        static object Choose(string factorId, string optionId, params string[] evidenceIds) =>
            new
            {
                tableId = Water,
                choices = new[]
                {
                    new
                    {
                        factorId,
                        optionId,
                        evidenceIds,
                    },
                },
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed = 250000,
                reason = "在我局执法系统已录入的案件中，2024年9月8日至2026年9月7日未查到其他环境违法记录。",
            };
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Complete_case_of_an_act_before_the_code_that_is_decided_after_it()
    {
        var story = await Investigating(host);
        await story.Facts("V039", "2026-07-01", "2026-07-31", "将废矿物油倾倒于厂区北侧沟内。");
        await story.Act(story.Officer, "enter-crime-figures", new { tonnes = 0.5 });
        story.Day(8, 10);
        await story.RefusedBy(story.Officer, "basis", new { key = "V039/pre_code", reason = "行为时的法律" }, "base-missing", "固体废物污染环境防治法第112条");
        await story.Basis("V039/pre_code", 500000);
        story.Day(9, 17);
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(false), "law-changed", "行政处罚法第37条");
        var told = (await story.Officer.Get("/api/inbox?box=todo&kind=依据变化"))["items"].With("id", story.Case);
        told["step"].Word().ShouldContain("重新选定依据");
        told["arrivedAt"]!.GetValue<DateTimeOffset>().ShouldBeGreaterThanOrEqualTo(CaseStory.Beijing(2026, 8, 15, 0));
        var open = await host.InScope(all => all.GetRequiredService<MattersDb>().Set<Case>().SingleAsync(caseFile => caseFile.Id == story.Case));
        var printed = await host.InScope(all =>
            Task.FromResult(all.GetRequiredService<CaseLaw>().RefreshBasisOn(open, open.Violations()[0], new(2026, 9, 17)))
        );
        printed!.Candidates.ShouldContain(each => !each.InForceOnActDay);
        var choices = await story.Ask("choices");
        choices["candidates"]!.AsArray().Select(each => each!["regime"].Word()).Distinct().ShouldBe(["pre_code", "code"], ignoreOrder: true);
        choices["oldOrLighter"].Word().ShouldContain("第1057条");

        await story.Act(story.Officer, "assess", await story.ByTable("EX-GENERAL-1", 1_800_000));
        // A cost below 200,000 counts as that much: three to five times it.
        await story.Basis("V039/pre_code", 50000);
        (await story.Assessment()).ShouldBeNull();
        await story.RefusedBy(story.Officer, "assess", await story.ByTable(null, 1_000_001), "fine-over", "第112条");
        var request = await story.ByTable("EX-GENERAL-1", 720000);
        var asked = System.Text.Json.JsonSerializer.SerializeToNode(request)!.AsObject();
        asked.Remove("confirmed");
        asked.Remove("deviation");
        var suggested = await MattersScene.Post(story.Officer, $"/api/cases/{story.Case}/assess/suggest", asked);
        suggested.GetProperty("edges")[0].GetString().ShouldBe("持续天数如果是30而不是31，罚款为 650,000 元，少 70,000 元");
        suggested
            .GetProperty("sways")[0]
            .GetProperty("steps")
            .EnumerateArray()
            .Select(step => step.GetProperty("yuan").GetInt32())
            .ShouldBe([600000, 650000, 720000]);
        await story.Act(story.Officer, "assess", request);
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "older-heavier", "旧法罚款720,000元，新法罚款440,000元");

        var basis = new
        {
            key = "V039/code/waste",
            reason = "新法较轻",
            counted = 50000,
            compared = "V039/pre_code",
            condition = "将危险废物倾倒在厂外",
        };
        await story.Act(story.Officer, "basis", basis);
        await story.Act(story.Officer, "assess", await story.ByTable("EX-GENERAL-1", 440000));
        // A trial without the case comes to the same fine, with the lightest grade for what the case has not found out.
        var grades = (await story.Assessment())!["choices"]!.AsArray().ToDictionary(each => each!["factorId"].Word(), each => each!["optionId"].Word());
        var trial = new
        {
            code = "V039",
            tier = basis.key,
            basis.counted,
            tableId = "EX-GENERAL-1",
            choices = grades,
        };
        foreach (var factor in (await MattersScene.Post(story.Officer, "/api/discretion-tables/try", trial)).GetProperty("factors").EnumerateArray())
            grades.TryAdd(factor.Id(), factor.Each("options", "id")[0]!);
        (await MattersScene.Post(story.Officer, "/api/discretion-tables/try", trial)).GetProperty("final").GetDecimal().ShouldBe(440000);
        await story.Act(story.Officer, "forgo-penalty", new { step = "没收违法所得", reason = "没有违法所得" });
        await story.Act(story.Officer, "submit-report", ReportOf());
        await story.ReviewAndNotify();
        await story.Discuss();
        await story.DecideAndClose(440000);
        (await story.TextOf("DOC25")).ShouldMatch(
            "(?s)《固体废物污染环境防治法》第一百一十二条.*所需处置费用3倍以上5倍以下（不足20万元的按20万元计算）.*且新的规定处罚较轻，.*适用新的规定。"
                + "按相同情节计算，行为发生时的规定下为720000元，新的规定下为440000元。"
        );
    }

    [Fact]
    public async Task Complete_case_of_a_first_offence_that_is_not_punished()
    {
        var story = await Investigating(host);
        await story.Basis();
        (await story.Ask("weighing"))["items"].With("id", "first-offence")["proposed"]!.GetValue<bool>().ShouldBeFalse();
        var order = await story.Act(story.Officer, "order-rectification", new { content = "立即停止超标排放", due = "2026-09-20" });
        await story.Serve(story.Officer, order["paperId"].Word(), new(2026, 9, 16));
        story.Day(9, 21);
        await story.Act(
            story.Officer,
            "reinspection",
            new
            {
                on = "2026-09-21",
                finding = "corrected",
                note = "出水已达标",
            }
        );
        var best = (await story.Ask("weighing"))["items"]![0]!;
        (best["name"].Word(), best["proposed"]!.GetValue<bool>()).ShouldBe(("首违不罚", true));
        await story.RefusedBy(
            story.Officer,
            "claim-ground",
            await story.Claim("first-offence", "may"),
            "condition-unproven",
            "行政处罚法第33条第1款的条件“危害后果轻微”"
        );
        await story.Refused(story.Officer, "claim-ground", await story.Claim("first-offence", "lighter", "slight-harm"), "no-list-item");
        await story.Act(story.Officer, "claim-ground", await story.Claim("first-offence", "may", "slight-harm"));
        await story.Act(story.Officer, "claim-ground", await story.Claim("milder-means", "noCoercion", "milder"));
        (await story.Read(story.Officer))["goal"]!["lacks"]!.AsArray().ShouldNotContain(lack => lack!["act"].Word() == "assessFine");
        await story.Act(story.Officer, "submit-report", ReportOf(false));
        (await story.TextOf("DOC16")).ShouldMatch("及时改正，符合[^。]*情形。建议不予行政处罚。");
        story.Day(10, 12);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        (await Counted("first-offence", "?to=2026-10-12")).ShouldBe(0);
        (await story.Read(story.Leader))["goal"]!["act"].Word().ShouldBe("decideNoPenalty");
        (await story.Leader.Get("/api/inbox?size=100"))["items"].With("id", story.Case)["step"].Word().ShouldBe("作出不予处罚决定");
        var decision = await story.Act(story.Leader, "decide-no-penalty", new { basis = "", education = "已约谈负责人" });
        await story.Serve(story.Officer, decision["paperId"].Word(), new(2026, 10, 12));
        await story.Close("不予行政处罚或者其他无须执行的");
        (await story.TextOf("DOC26")).ShouldNotContain("未提出陈述申辩");
        (await story.TextOf("DOC26")).ShouldContain("初次违法，危害后果轻微，及时改正，符合《中华人民共和国行政处罚法》第三十三条第一款");
        (
            await Counted("first-offence", "?to=2026-10-12"),
            await Counted("milder-means"),
            await Counted("first-offence", "?from=2026-10-13&to=2026-10-22")
        ).ShouldBe((1m, 1m, 0m));
        await host.DeliverEvents();
        var articles = await story.Leader.Get("/api/datasets/decisions/table?measures=count&by=article&from=2026-10-12&to=2026-10-12");
        articles["groups"]!.ToJsonString(Readable).ShouldContain("不予处罚");
        using var elsewhere = await host.As(Role.EnforcementOfficer, "611021");
        (await elsewhere.Get("/api/case-grounds"))["total"].Amount().ShouldBe(0);
        (await elsewhere.GetAsync($"/api/cases/{story.Case}/weighing")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        async Task<decimal> Counted(string item, string query = "")
        {
            var figure = (await story.Leader.Get($"/api/case-grounds/counts{query}")).With("id", item)["decisions"]!;
            (await story.Leader.Get($"/api{figure["path"].Word()}"))["total"].Amount().ShouldBe(figure["value"].Amount());
            return figure["value"].Amount();
        }
    }

    [Fact]
    public async Task What_the_law_commands_once_an_item_is_shown_cannot_be_left_out()
    {
        var story = await Investigating(host);
        await story.Basis();
        await story.Act(story.Officer, "assess", await story.ByTable(Water, 175000));
        await story.Act(story.Officer, "claim-ground", await story.Claim("no-fault", "shall", "no-fault"));
        await story.RefusedBy(story.Officer, "assess", await story.ByTable(Water, 175000), "ground-pardons", "行政处罚法第33条第2款");
        await story.Act(story.Officer, "drop-ground", new { itemId = "no-fault", reason = "运行记录系事后补写" });
        await story.Act(story.Officer, "claim-ground", await story.Claim("restored", "mitigated", "restored"));
        await story.Refused(story.Officer, "submit-report", ReportOf(), "no-assessment");
        await story.RefusedBy(story.Officer, "assess", await story.ByTable(Water, 125000, "lighter", 5), "ground-ignored", "生态环境法典第1056条");
        await story.Act(story.Officer, "assess", await story.ByTable(Water, 60000, "mitigated", 40));
        await story.Act(story.Officer, "submit-report", ReportOf());
        (await story.TextOf("DOC16")).ShouldContain("有效采取生态环境修复措施，符合《生态环境法典》第一千零五十六条第二款规定的减轻处罚情形");
    }

    [Fact]
    public async Task An_item_that_names_a_share_takes_it_off_the_computed_fine_down_to_the_statutory_minimum()
    {
        var story = await Investigating(host);
        await story.Basis();
        await Quality.QualityStory.Meanwhile<MattersDb>(story, db =>
        {
            db.Add(
                new CaseGround
                {
                    Id = NewId.Make(),
                    CaseId = story.Case,
                    Division = CaseStory.County,
                    ItemId = "apology",
                    Name = "公开道歉承诺",
                    Kind = LeniencyKind.Lighter,
                    Article = "演示省裁量权规定第14条",
                    Cut = new(30, 50),
                    ByName = "秦雪峰",
                }
            );
            return Task.CompletedTask;
        });
        await story.Refused(story.Officer, "assess", await story.ByTable(Water, 140000, "lighter", 20), "adjustment-percent");
        // The table gives 175,000; the law at least 100,000.
        (await Weighed(122500, 30)).ShouldBe((122500, false));
        (await Weighed(100000, 50)).ShouldBe((100000, false));
        (await Weighed(130000, 30)).ShouldBe((122500, true));

        async Task<(decimal Suggested, bool BeyondTable)> Weighed(decimal confirmed, int percent)
        {
            await story.Act(story.Officer, "assess", await story.ByTable(Water, confirmed, "lighter", percent));
            var weighed = await story.Assessment();
            return (weighed["suggested"].Amount(), weighed["beyondTable"]!.GetValue<bool>());
        }
    }

    [Fact]
    public async Task An_act_that_runs_into_the_code_says_so_and_a_fine_for_each_time_is_bound_by_their_number()
    {
        var story = await Investigating(host);
        await story.Facts("V003", "2026-08-01", "2026-08-20", "总排口持续超标。");
        (await story.Ask("choices"))["oldOrLighter"].Word().ShouldContain("持续到生态环境法典第1107条施行");
        await story.Facts("V018", "2026-07-01", "2026-07-01", "三个季度未提交执行报告。");
        await story.Basis("V018/regulation", 3);
        await story.RefusedBy(story.Officer, "assess", await story.ByTable(null, 60001), "fine-over", "排污许可管理条例第37条");
        await story.Refused(story.Officer, "assess", await story.ByTable(null, 14999), "fine-under");
    }

    [Fact]
    public async Task Only_complaints_that_were_found_true_within_the_year_count()
    {
        var story = await Investigating(host);
        await host.InScope(async all =>
        {
            var workflow = all.GetRequiredService<Workflow<Complaint>>();
            foreach (var (year, day, clue) in new[] { (2025, 7, story.Clue), (2025, 8, story.Clue), (2026, 1, null), (2026, 8, story.Clue) })
            {
                var complaint = new Complaint
                {
                    Id = NewId.Make(),
                    Number = $"演环信访〔{year}〕{day}号",
                    Code = NewId.Make(),
                    Division = CaseStory.County,
                    Place = "总排口",
                    Text = "河水发黑",
                    EnterpriseId = story.EnterpriseId,
                    ClueId = clue,
                    Proved = clue is null ? null : true,
                    ReceivedAt = CaseStory.Beijing(year, 9, day, 0),
                };
                await workflow.Commit(complaint, workflow.BeginCreate(complaint, "receive", "测试数据", default));
            }
            return 0;
        });
        var known = (await story.Ask("weighing"))["known"].With("fact", "complaints");
        known["sources"]!.AsArray().Select(each => each!["name"].Word()).ShouldBe(["演环信访〔2025〕8号"]);
    }

    [Fact]
    public async Task The_phone_takes_along_the_bases_and_the_conditions_of_a_first_offence()
    {
        host.Clock.SetBeijing(2026, 9, 9, 18);
        using var officer = await host.As(Role.EnforcementOfficer, CaseStory.County);
        var handbook = (await officer.Get("/api/handbook"))["content"]!;
        var basis = handbook["violations"].With("code", "V001");
        (basis["article"].Word(), basis["fineMin"].Amount()).ShouldBe(("生态环境法典第1102条", 200000m));
        handbook["pardons"].With("name", "首违不罚")["conditions"]!.AsArray().Count.ShouldBe(3);
    }

    [Fact]
    public Task A_bureau_loads_its_own_table_and_its_old_decisions() => OwnData.Load(host);
}

[Trait("run", "full")]
[Drives(typeof(ImportTable), typeof(ConfirmTable), typeof(ListOldDecisions))]
public sealed class WeighingOnPostgres(PostgresHost host) : IClassFixture<PostgresHost>
{
    [Fact]
    public Task A_bureau_loads_its_own_table_and_its_old_decisions() => OwnData.Load(host);
}
