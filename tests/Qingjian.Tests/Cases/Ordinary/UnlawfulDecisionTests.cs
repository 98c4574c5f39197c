using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Judgement;
using Qingjian.Matters.Handbook;
using Qingjian.Tests.Cases.Catalogue;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;
using Measured = Qingjian.Tests.Cases.Measures.MeasureSteps;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>Decisions that a court would cancel are refused, and the lawful ones beside them go through.</summary>
[Drives(typeof(RecordSampling))]
public abstract partial class UnlawfulDecisionTests(HostFixture host)
{
    private const string Earlier = "2025-10-09",
        Later = "2026-09-08";

    private async Task<CaseStory> Under(string cause, string day, string facts = "现场检查发现该行为。", string? from = null, bool interviewed = false)
    {
        var story = await CaseStory.Begin(host, interviewed: interviewed);
        await story.ToInvestigation();
        await story.Facts(cause, from ?? day, day, facts);
        await story.ReviewMonitor();
        return story;
    }

    private static async Task Weigh(CaseStory story, decimal fine) => await story.Act(story.Officer, "assess", await story.ByTable(null, fine));

    private static JsonObject With(object body, object more)
    {
        var json = JsonSerializer.SerializeToNode(body)!.AsObject();
        foreach (var (name, value) in JsonSerializer.SerializeToNode(more)!.AsObject())
            json[name] = value?.DeepClone();
        return json;
    }

    private static object Basis(string key) => new { key, reason = "比较后选定" };

    private static async Task<string> Decided(CaseStory story, object? more = null)
    {
        await story.Act(story.Officer, "submit-report", With(ReportOf(), more ?? new { }));
        await story.ReviewAndNotify();
        await Measured.Decided(story, discussed: true);
        return await story.TextOf("DOC25");
    }

    [Theory]
    [InlineData("V128", "V128/code/dust")]
    [InlineData("V164", "V164/code")]
    [InlineData("V416", "V416/code/steps")]
    [InlineData("V209", "V209/code/vented")]
    public async Task An_act_that_the_old_law_did_not_punish_is_not_fined_under_the_new(string cause, string key)
    {
        var story = await Under(cause, Earlier);
        await story.RefusedBy(story.Officer, "basis", Basis(key), "newer-heavier", "不能适用行为以后施行的法律");
    }

    [Theory]
    [InlineData("生态环境法典第1139条第1款第2项", "2026-03-18", "起施行，在行为终了以后")]
    [InlineData("生态环境法典第1171条第1款第5项", "2026-06-09", "起施行，在行为终了以后")]
    [InlineData("排污许可管理条例第34条第1项", "2026-09-08", "已不再适用")]
    [InlineData("环境法典第1139条第1款第2项", "2026-03-18", "请填写全称")]
    [InlineData("大气污染法第115条", "2026-03-18", "请填写全称")]
    [InlineData("《大气污染防治法（2018年修正）》第115条", "2026-03-18", "请填写全称")]
    public async Task A_typed_article_does_not_get_round_the_change_of_law(string typed, string actTo, string why)
    {
        var (faults, day) = (new List<Refusal>(), DateOnly.Parse(actTo, CultureInfo.InvariantCulture));
        var catalogue = host.Services.GetRequiredService<Rulebook>().Causes(day);
        await host.InScope(all =>
            Task.FromResult(TypedBasis.ReadPenaltyCitations(faults, "penalty", typed, day, catalogue, all.GetRequiredService<Statutes>()))
        );
        faults.GroupByField()["penalty"][0].ShouldContain(why);
    }

    [Theory]
    [InlineData("某条例第70条；《某条例》第七十条", "某条例第70条")]
    [InlineData("某条例第70条、第70条第2款", "某条例第70条第2款")]
    [InlineData("某条例第70条第1款第1项、第3项、第2款、第71条", "某条例第70条第1款第1项、第3项、第2款、第71条")]
    public async Task A_typed_basis_names_each_article_once(string typed, string written) =>
        (
            await host.InScope(all => Task.FromResult(TypedBasis.FormatCitations(TypedBasis.ParseCitations(typed, all.GetRequiredService<Statutes>())!)))
        ).ShouldBe(written);

    [Theory]
    [InlineData("V030/code", Later, "2026年4月9日没有收集粉尘。", "适用的法律不同")]
    [InlineData("V030/code", Later, "去年10月9日没有收集粉尘。", "适用的法律不同")]
    [InlineData("V030/pre_code", Earlier, "2025年10月9日至2026年9月1日没有收集粉尘。", "适用的法律不同")]
    [InlineData("V030/pre_code", Earlier, "2023年3月1日没有收集粉尘。", "追责期限")]
    public async Task Facts_whose_days_lead_to_another_law_than_the_entered_day_stop_the_report(string key, string day, string facts, string why)
    {
        var story = await Under("V030", day, facts);
        await story.Basis(key);
        await Weigh(story, 30_000);
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "days-differ", why);
    }

    [Fact]
    public async Task Of_an_act_that_only_the_code_punishes_the_decision_leaves_out_the_earlier_part()
    {
        var story = await Under("V369", Later, "2025年10月9日至2026年9月8日向灌渠排放工业废水。", from: Earlier);
        await story.Basis("V369/code");
        await Weigh(story, 30_000);
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "elements-unproven", "行为持续到新法施行以后");
        (await Decided(story)).ShouldContain("施行以前的部分不在追究之列");
    }

    [Theory]
    [InlineData("V022/code", "布袋除尘器没有按期更换滤袋。", false)]
    [InlineData("V582/code", "电镀污泥渗漏。", false)]
    [InlineData("V582/code", "汽修产生的废机油渗漏。", true)]
    [InlineData("V557/code", "没有公开固体废物的信息。", true)]
    public async Task An_article_with_two_readings_needs_legal_review_only_where_they_differ(string key, string facts, bool reviewed)
    {
        var story = await Under(key[..4], Later, facts);
        await story.Basis(key);
        await Weigh(story, (await story.Read(story.Officer))["case"]!["law"]!["chosen"]!["fineMin"].Amount());
        await story.Act(story.Officer, "submit-report", ReportOf());
        (await story.Read(story.Legal))["doubts"]!.AsArray().Any(doubt => $"{doubt}".Contains("两种理解")).ShouldBe(reviewed);
    }

    [Fact]
    public void Every_ground_for_review_names_a_row_of_the_catalogue()
    {
        var catalogue = host.Services.GetRequiredService<Rulebook>().Causes(new(2026, 9, 8));
        catalogue.Reviews.Select(each => each.Key).Except(catalogue.All.Select(row => row.Key)).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_basis_that_the_days_have_moved_across_the_change_is_chosen_again()
    {
        var story = await Under("V030", Later);
        await story.Basis("V030/code");
        await Weigh(story, 30_000);
        await story.Facts("V030", Earlier, Earlier, "没有收集粉尘。");
        await story.Refused(story.Officer, "submit-report", ReportOf(), "basis-stale");
    }

    [Theory]
    [InlineData("V140")]
    [InlineData("V367")]
    [InlineData("V456")]
    public async Task A_cause_that_only_the_code_has_is_not_taken_up_for_an_earlier_act(string causeCode)
    {
        var story = await Under("V030", Earlier);
        await story.Refused(
            story.Officer,
            "facts",
            new
            {
                causeCode,
                facts = "有该行为。",
                place = "厂区",
                actFrom = Earlier,
                actTo = Earlier,
            },
            "no-cause"
        );
    }

    [Theory]
    [InlineData("V029", 30_000)]
    [InlineData("V030", 40_000)]
    [InlineData("V032", 20_000)]
    public async Task An_equal_range_means_the_old_law_and_the_decision_says_so(string cause, int fine)
    {
        var story = await Under(cause, Earlier);
        await story.RefusedBy(story.Officer, "basis", Basis($"{cause}/code"), "newer-heavier", "并不轻于");
        await story.Basis($"{cause}/pre_code");
        await Weigh(story, fine);
        var decision = await Decided(story);
        decision.ShouldContain("但新的规定处罚并不更轻");
        decision.ShouldContain("新的规定是《中华人民共和国生态环境法典》");
        decision.ShouldContain($"新旧规定下的罚款都是{fine}元");
    }

    [Theory]
    [InlineData("V557/pre_code", "V557/code", 50_000, 20_000, null)]
    [InlineData("V039/pre_code", "V039/code/waste", 600_000, 200_000, 8_000)]
    [InlineData("V583/pre_code", "V583/code", 600_000, 200_000, 8_000)]
    public async Task The_laws_are_compared_again_once_the_fine_is_known(string old, string newer, int fine, int lighter, int? counted)
    {
        var story = await Under(old[..4], Earlier);
        await story.Act(story.Officer, "enter-crime-figures", new { tonnes = 0.5 });
        var facts = new { counted, condition = "现场检查笔录记载了这一情形" };
        await story.Act(story.Officer, "basis", With(With(Basis(old), facts), new { compared = newer }));
        await Weigh(story, fine);
        var file = await story.Read(story.Officer);
        var comparison = file["laws"]![0]!["comparison"]!;
        (comparison["applies"].Word(), comparison["new"]!["fine"].Amount()).ShouldBe(("new", lighter));
        file["goal"]!["lacks"]!.AsArray().ShouldContain(lack => $"{lack!["path"]}".Contains("/law"));
        await story.Refused(story.Officer, "submit-report", ReportOf(), "older-heavier");

        await story.Act(story.Officer, "basis", With(With(Basis(newer), facts), new { compared = old }));
        await Weigh(story, lighter);
        (await story.Read(story.Officer))["laws"]![0]!["wording"].Word().ShouldContain($"行为发生时的规定下为{fine}元，新的规定下为{lighter}元");
    }

    [Fact]
    public async Task A_table_weighs_the_same_facts_under_both_laws()
    {
        var story = await Under("V582", Earlier);
        await story.Basis("V582/code", 8_000);
        await story.Act(story.Officer, "assess", await story.ByTable("EX-GENERAL-1", 200_000));
        var suggested = (await story.Assessment())["suggested"].Amount();
        await story.Act(story.Officer, "assess", await story.ByTable("EX-GENERAL-1", suggested));
        var other = (await story.Assessment())["otherLaw"]!;
        other["key"].Word().ShouldBe("V582/pre_code");
        other["fine"].Amount().ShouldBeInRange(600_000, 1_000_000);
        other["steps"]!.AsArray().Count.ShouldBe((await story.Assessment())["steps"]!.AsArray().Count);
        (await story.Read(story.Officer))["laws"]![0]!["comparison"]!["old"]!["fine"].Amount().ShouldBe(other["fine"].Amount());
    }

    [Fact]
    public async Task An_old_law_that_punished_less_asks_whether_the_case_lies_within_it()
    {
        var story = await Under("V028", Earlier);
        await story.Basis("V028/code");
        await Weigh(story, 60_000);
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "old-law-narrower", "未同时实施环境保护对策措施");
        await story.Act(story.Officer, "basis", With(Basis("V028/code"), new { condition = "施工期间没有建设批复要求的沉淀池" }));
        (await Decided(story)).ShouldContain("施工期间没有建设批复要求的沉淀池，属于“在项目建设过程中未同时实施环境保护对策措施”的情形");
    }

    [Fact]
    public async Task An_act_that_lasted_across_the_change_has_to_be_shown_to_and_the_decision_says_why_the_code_applies()
    {
        var story = await Under("V030", Later, from: Earlier);
        await story.Basis("V030/code");
        await Weigh(story, 30_000);
        await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "elements-unproven", "行为持续到新法施行以后");
        (await Decided(story)).ShouldContain(
            "于2026年8月15日施行以后才终了，适用行为终了时的规定（参照《最高人民法院关于适用〈中华人民共和国生态环境法典〉时间效力的若干规定》第八条）"
        );
    }

    [Theory]
    [InlineData("V220")]
    [InlineData("V229")]
    [InlineData("V232")]
    public async Task A_cause_that_needs_a_local_assignment_waits_for_it_and_the_decision_cites_it(string cause)
    {
        const string document = "《演示市大气污染防治职责分工》（演政发〔2026〕5号）第三条";
        var story = await Under(cause, Later);
        await story.Refused(story.Officer, "basis", Basis($"{cause}/code"), "power-unrecorded");
        await story.Assign(cause, document, "611021");
        await story.Refused(story.Officer, "basis", Basis($"{cause}/code"), "power-unrecorded");
        await story.Assign(cause, document, "611000");
        await story.Basis($"{cause}/code");
        await Weigh(story, 20_000);
        (await Decided(story)).ShouldContain($"根据{document}，该项行政处罚权由我局行使。");
    }

    [Fact]
    public async Task The_highest_fine_needs_weighed_reasons_and_legal_review_and_conduct_that_has_ended_is_not_ordered_to_be_corrected()
    {
        var story = await Under("V032", Later);
        await story.Basis("V032/code");
        var highest = await story.ByTable(null, 99_999);
        await story.Refused(story.Officer, "assess", With(highest, new { reason = "情节较重" }), "highest-unreasoned");
        await story.Act(story.Officer, "assess", With(highest, new { reason = "持续八个月，明知设施损坏而不修" }));
        await story.Act(story.Officer, "submit-report", With(ReportOf(), new { ended = true }));
        await story.ReviewAndNotify();
        story.Day(10, 23);
        await story.RefusedBy(story.Leader, "decide", new { }, "doubt-unreviewed", "法定最高额");
        await Measured.Decided(story, discussed: false);

        (await Measured.Words(story, "DOC23")).ShouldContain("罚款达到或接近法定最高额");
        var decision = await story.TextOf("DOC25");
        decision.ShouldContain("不再责令改正");
        decision.ShouldNotContain("立即改正");
    }

    [Theory]
    [InlineData("V030", "承租他人厂房生产，没有收集粉尘。", "租赁、承包或委托运营")]
    [InlineData("V025", "企业名称变更后没有重新报批环评文件。", "不是建设项目的重大变动")]
    [InlineData("V030", "建筑施工工地的土方未覆盖，出场车辆未冲洗。", "须经当地分工")]
    [InlineData("V003", "总氮浓度为12mg/L，超过《某排放标准》（GB 1-2020）的限值15mg/L。", "未高于限值")]
    public async Task Facts_on_which_penalties_have_fallen_go_before_the_legal_reviewer(string cause, string facts, string doubt)
    {
        var story = await Under(cause, Later, facts);
        await story.Basis($"{cause}/code");
        await Weigh(story, (await story.Read(story.Officer))["case"]!["law"]!["chosen"]!["fineMin"].Amount());
        await story.Act(story.Officer, "submit-report", ReportOf());
        var file = await story.Read(story.Legal);
        $"{file["doubts"]![0]}".ShouldContain(doubt);
        file["legalReviewNeeded"].Word().ShouldContain("疑点");
    }

    [Fact]
    public async Task A_decision_out_of_time_waits_for_a_legal_review_that_knows_it()
    {
        var story = await Under("V030", Later);
        await story.Basis("V030/code");
        await Weigh(story, 30_000);
        await story.Act(story.Officer, "submit-report", ReportOf());
        await story.ReviewAndNotify();
        await story.Act(story.Officer, "legal-review/submit", new { });
        await story.Act(story.Legal, "legal-review", new { items = CaseStory.ReviewItems(CaseStory.Art50), opinion = "通过" });
        story.Day(12, 28);
        await story.RefusedBy(story.Leader, "decide", new { }, "doubt-unreviewed", "期限已于");
        await story.Act(story.Leader, "decide", new { });
        (await Measured.Words(story, "DOC23")).ShouldContain("逾期作出的决定");
    }
}

[Trait("run", "full")]
public sealed class UnlawfulDecisionsOnSqlite(SqliteHost host) : UnlawfulDecisionTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class UnlawfulDecisionsOnPostgres(PostgresHost host) : UnlawfulDecisionTests(host), IClassFixture<PostgresHost>;
