using System.Text.Json.Nodes;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Ordinary;

// Evidence must fit what it proves.
public abstract partial class UnlawfulDecisionTests
{
    private static async Task<JsonNode> Piece(CaseStory story, Func<JsonNode, bool> which) =>
        (await story.Read(story.Officer))["evidence"]!.AsArray().Select(each => each!["evidence"]!).Last(which);

    private static async Task Exclude(CaseStory story, JsonNode piece) =>
        await story.Act(
            story.Officer,
            "exclude-evidence",
            new
            {
                evidenceId = piece["id"].Word(),
                ground = "unproven",
                reason = "与本案无关",
            }
        );

    private async Task<CaseStory> WithoutData(string cause, string facts)
    {
        var story = await Under(cause, Later, facts, interviewed: true);
        await Exclude(story, await Piece(story, piece => piece["origin"].Word() == "verdict"));
        await story.Basis($"{cause}/code");
        await Weigh(story, (await story.Read(story.Officer))["case"]!["law"]!["chosen"]!["fineMin"].Amount());
        return story;
    }

    private static async Task<JsonNode> AddReport(CaseStory story)
    {
        var report = new
        {
            kind = "appraisal",
            name = "监测报告",
            fileId = await MattersScene.Upload(story.Officer, "报告.png", 60),
            takenOn = "2026-09-12",
            provider = "演示市环境监测站",
            proves = "排放超过限值",
            monitoringReport = true,
            resultToldOn = "2026-09-14",
        };
        await story.Act(story.Officer, "evidence", report);
        return await Piece(story, piece => piece["monitoringReport"]!.GetValue<bool>());
    }

    [Theory]
    [InlineData("V002")]
    [InlineData("V004")]
    [InlineData("V045")]
    [InlineData("V046")]
    public async Task Neither_an_interview_nor_a_reason_proves_an_exceedance(string cause)
    {
        var story = await WithoutData(cause, "排放超标2倍。");
        var interview = await Piece(story, piece => piece["origin"].Word() == "interview");
        var links = new[] { new { elementId = "exceeded", evidenceId = interview["id"].Word() } };
        await story.Refused(story.Officer, "link-evidence", new { links }, "evidence-unfit");
        var excused = With(ReportOf(), new { unproven = new[] { new { of = "exceeded", reason = "当事人承认" } } });
        await story.RefusedBy(story.Officer, "submit-report", excused, "exceedance-unproven", "询问笔录、照片不能代替");
    }

    [Theory]
    [InlineData("V032", "厂界臭气浓度为45，超过《恶臭污染物排放标准》规定的20。")]
    [InlineData("V032", "厂界臭气浓度不达标。")]
    [InlineData("V410", "把含镉的污泥用于复垦。")]
    public async Task An_exceedance_needs_its_measurement_without_the_usual_word(string cause, string facts)
    {
        var story = await WithoutData(cause, facts);
        await story.Refused(story.Officer, "submit-report", ReportOf(), "exceedance-unproven");
    }

    [Fact]
    public async Task The_partys_own_statement_alone_needs_legal_review_and_its_licence_alone_proves_nothing()
    {
        var story = await WithoutData("V030", "没有收集粉尘。");
        var before = (await story.Read(story.Officer))["evidence"]!
            .AsArray()
            .Select(each => each!["evidence"]!)
            .Where(piece => piece["origin"].Word() != "verdict");
        var piece = new
        {
            kind = "documentary",
            name = "营业执照",
            point = "party",
            fileId = await MattersScene.Upload(story.Officer, "执照.png", 61),
            takenOn = "2026-09-12",
            provider = "当事人",
            proves = "当事人的身份",
            monitoringReport = false,
        };
        await story.Act(story.Officer, "evidence", piece);
        foreach (var each in before)
            await Exclude(story, each);
        await story.Refused(story.Officer, "submit-report", ReportOf(), "conduct-unproven");
        var fileId = await MattersScene.Upload(story.Officer, "陈述.png", 62);
        await story.Act(story.Officer, "evidence", piece with { kind = "partyStatement", name = "陈述", point = "violation", fileId = fileId });
        await story.Act(story.Officer, "submit-report", ReportOf());
        $"{(await story.Read(story.Legal))["doubts"]![0]}".ShouldContain("只有当事人的陈述");
    }

    [Fact]
    public async Task One_sample_under_a_standard_that_the_officer_names_needs_legal_review()
    {
        var story = await WithoutData("V004", "颗粒物超标。");
        var own = new
        {
            method = "other",
            standard = "无",
            demanded = 1,
            taken = 1,
        };
        await story.Act(story.Officer, "record-sampling", With(await story.SoundSampling(await AddReport(story)), own));
        await story.Act(story.Officer, "submit-report", ReportOf());
        $"{(await story.Read(story.Legal))["doubts"]![0]}".ShouldContain("只要求1个样品");
    }

    [Theory]
    [InlineData("V105")]
    [InlineData("V126")]
    public async Task An_element_that_only_shares_its_id_with_a_measured_one_needs_no_measurement(string cause)
    {
        var story = await Under(cause, Later, "未备案即从事该项服务。", interviewed: true);
        var elements = (await story.Read(story.Officer))["elements"]!.AsArray().Select(each => each!["element"]!);
        elements.Single(each => each["id"].Word() == "unfit")["measured"]!.GetValue<bool>().ShouldBeFalse();
    }

    [Fact]
    public async Task A_report_needs_a_sampling_without_a_fault_and_the_decision_cites_its_record_and_the_interview()
    {
        var story = await WithoutData("V004", "焚烧炉烟气中二噁英超过限值。");
        var report = await AddReport(story);
        await story.Refused(story.Officer, "submit-report", ReportOf(), "sampling-unentered");
        var sound = With(await story.SoundSampling(report), new { method = "dioxin", taken = 3 });
        await story.Refused(story.Officer, "record-sampling", With(sound, new { fileId = "" }), "required");
        await story.Refused(story.Officer, "record-sampling", With(sound, new { samplers = "周平" }), "required");
        await story.Refused(story.Officer, "record-sampling", With(sound, new { method = "other" }), "required");
        await story.Act(story.Officer, "record-sampling", sound);
        sound.Remove("fileId");
        (object Entered, string Fault)[] faults =
        [
            (new { taken = 1 }, "要求3个样品，仅采集1个"),
            (new { method = "hour", taken = 1 }, "违法事实认定的是二噁英"),
            (new { on = "2026-08-01" }, "不在违法行为的起止日期之内"),
            (new { method = "noise" }, "与案由不符"),
            (new { pointConforms = false }, "采样点位"),
            (new { samplersQualified = false }, "上岗资格"),
            (new { attendance = "nobody" }, "当事人不在场"),
            (new { accreditedUntil = "2026-08-31" }, "已经过期"),
            (new { covered = false }, "资质认定的范围"),
        ];
        foreach (var (entered, fault) in faults)
        {
            await story.Act(story.Officer, "record-sampling", With(sound, entered));
            await story.RefusedBy(story.Officer, "submit-report", ReportOf(), "sampling-faulty", fault);
        }
        await story.Act(story.Officer, "record-sampling", sound);

        var proofs = (await story.Read(story.Officer))["elements"]!.AsArray();
        proofs.ShouldAllBe(proof => proof!["presumed"]!.AsObject().Count == proof["evidenceIds"]!.AsArray().Count);
        var decision = await Decided(story);
        decision.ShouldContain("监测报告的采样记录");
        decision.ShouldContain("《调查询问笔录》");
    }
}
