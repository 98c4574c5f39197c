using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Cases.Discretion.WeighingStory;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>The party can follow the fine from the table to the decision.</summary>
[Trait("run", "full")]
public sealed class PrintedCalculationTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    /// <summary>An invented table with squares, a mean, a factor that may not apply, and rounding.</summary>
    internal const string Rounded = """
        名称,演示省超标排水裁量表
        发布机关,演示省生态环境厅
        文号,演环规〔2026〕2号
        施行日期,2026-01-01
        适用案由,V003
        模型,公式
        公式,"LOW＋（HIGH－LOW）×mean((F1/5)^2,(F2/5)²,(F3/5)^2)÷7"
        取整,向下取整到百元
        从轻上限（%）,20

        因素编号,因素,档次,百分值或等级,可以不涉及
        F1,超标倍数,不足1倍,2,
        ,,1倍以上,5,
        F2,排放去向,河道,3,
        ,,水源地,5,
        F3,夜间排放,偶尔,1,是
        ,,经常,5,

        法定最低额（元）,法定最高额（元）,各因素的档次,应得罚款（元）
        100000,1000000,F1=1；F2=1；F3=不涉及,133400
        100000,1000000,F1=2；F2=2；F3=2,228500
        """;

    [Fact]
    public async Task Notice_and_decision_print_the_calculation_a_deviation_and_what_an_argument_took_off()
    {
        var story = await Investigating(host);
        using var lead = await host.As(Role.EnforcementLead, "611000", name: "支队长");
        var table = (await lead.ImportTable(Rounded).Done()).Id();
        await MattersScene.Post(story.Legal, $"/api/discretion-tables/{table}/confirm", new { version = 1, source = "省厅公布的文本" });
        await story.Basis();
        await story.Act(story.Officer, "assess", Weighed(133_400));
        var weighed = await story.Assessment();
        (weighed["deviation"], weighed["beyondTable"]!.GetValue<bool>(), weighed["unknown"]!.AsArray().Count).ShouldBe((null, false, 0));
        await story.Act(story.Officer, "assess", Weighed(130_000));
        await story.Act(story.Leader, "approve-deviation", new { reason = "同意" });
        await story.Act(story.Officer, "submit-report", ReportOf());
        await story.ReviewAndNotify();
        var notice = await story.TextOf("DOC18");
        notice.ShouldContain("本案不涉及夜间排放。按裁量基准算得133400元（计算过程见附表）。");
        notice.ShouldContain("经我局负责人批准，将按裁量基准算得的133400元调整为130000元。");
        notice.ShouldContain("= 100,000 + (1,000,000 - 100,000) × 平均值((2 ÷ 5)的2次方；(3 ÷ 5)的2次方) ÷ 7　133,428.57");
        notice.ShouldMatch(@"向下取整到百元\s-28\.57基准计算结果\s+133,400偏离基准的调整\s理由见正文\s-3,400罚款\s+130,000");

        story.Day(10, 15);
        await story.Act(story.Party, "statement", new { text = "已经整改，请求免予处罚", fileIds = Array.Empty<string>() });
        var finding = new
        {
            argument = "已经整改，请求免予处罚",
            accepted = true,
            partly = true,
            reason = "整改属实，但不符合免罚条件",
        };
        await story.Act(story.Officer, "answer-statement", new { findings = new[] { finding } });
        (await story.Words("DOC19")).ShouldContain("部分采纳。整改属实");
        story.Day(10, 23);
        await story.Act(story.Leader, "decide", new { fine = 120_000, reason = "告知以后完成整改" });
        var decision = await story.TextOf("DOC25");
        decision.ShouldContain("我局予以部分采纳，理由：整改属实，但不符合免罚条件。");
        decision.ShouldContain("作出本决定时另考虑：告知以后完成整改。罚款由告知的130000元减为120000元。");
        decision.ShouldMatch(@"告知的数额\s+130,000作出决定时的调整\s理由见正文\s-10,000罚款\s+120,000");

        object Weighed(decimal confirmed) =>
            new
            {
                tableId = table,
                choices = new[] { Chosen("F1", "1"), Chosen("F2", "1"), Chosen("F3", "n/a") },
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed,
                reason = "依案卷记载的情节",
                deviation = "进水异常系上游偷排所致",
            };

        static object Chosen(string factorId, string optionId) =>
            new
            {
                factorId,
                optionId,
                evidenceIds = Array.Empty<string>(),
            };
    }
}
