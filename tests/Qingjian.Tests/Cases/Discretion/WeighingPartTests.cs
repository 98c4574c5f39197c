using System.Text;
using System.Text.Json;
using Qingjian.Cases.Discretion;
using Qingjian.Cases.Discretion.Lists;
using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement;
using Qingjian.Judgement.Discretion;
using Qingjian.Monitoring.Contract;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>The parts that need no installation: workbooks, numbers of papers, distances.</summary>
public sealed class WeighingPartTests
{
    private static Outcome<string> Read(byte[] file) => TableReader.Read(new MemoryStream(file), "own", Law.Book.Causes(Law.Day));

    [Theory]
    [InlineData("EX-GENERAL-1")]
    [InlineData("EX-WATER-EXCEED-1")]
    [InlineData("NR-EXCEED-WATER")]
    [InlineData("NR-EVADE-AIR")]
    [InlineData("NR-PERMIT-WATER")]
    [InlineData("NR-EIA")]
    public void A_shipped_table_comes_back_from_its_workbook_the_same_and_stays_an_example(string id)
    {
        var shipped = Law.Book.Discretion(id, Law.Day)!;
        Read(TableWriter.Write(shipped))
            .Try(out var text, out var why)
            .ShouldBeTrue(string.Join(' ', why?.Fields?.Values.SelectMany(each => each) ?? [why?.Message ?? ""]));
        OwnTable.Read(text).Try(out var read, out _).ShouldBeTrue();
        (read.ExampleOnly, read.Formula, read.Vectors.Count, read.MitigatedMost).ShouldBe(
            (true, shipped.Formula, shipped.Vectors.Count, shipped.MitigatedMost)
        );
        Grades(read).ShouldBe(Grades(shipped));

        static IEnumerable<(decimal, decimal?, string, string)> Grades(DiscretionTable table) =>
            table.Factors.SelectMany(factor =>
                factor.Options.Select(option => (option.Percent, option.Grade, string.Join(' ', factor.Facts), string.Join(' ', option.From)))
            );
    }

    [Fact]
    public void Rounding_and_a_factor_that_may_not_apply_come_back_from_the_workbook()
    {
        Read(Encoding.UTF8.GetBytes(PrintedCalculationTests.Rounded)).Try(out var text, out var why).ShouldBeTrue(why?.Message);
        OwnTable.Read(text).Try(out var table, out _).ShouldBeTrue();
        (table.Rounding, table.Factors[2].MayNotApply).ShouldBe((new FineRounding(RoundingWay.Down, 100), true));
        Read(TableWriter.Write(table)).Try(out var again, out why).ShouldBeTrue(why?.Message);
        again.ShouldBe(text.Replace("\"cap_percent\":null", "\"cap_percent\":100", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("向下取整到百元", "取整到百元", "不在选项中")]
    [InlineData("133400", "133429", "按此表算得")]
    [InlineData("偶尔,1,是", "偶尔,1,", "不允许")]
    [InlineData("F3=不涉及,133400", "F3=1,124000", "缺少该情形的测试向量")]
    public void A_fault_in_rounding_or_in_what_may_not_apply_is_named(string good, string bad, string said)
    {
        Read(Encoding.UTF8.GetBytes(PrintedCalculationTests.Rounded.Replace(good, bad, StringComparison.Ordinal))).Try(out _, out var why).ShouldBeFalse();
        string.Join(' ', why.Fields?.Values.SelectMany(each => each) ?? [why.Message]).ShouldContain(said);
    }

    [Fact]
    public void The_columns_of_the_head_may_stand_in_any_order()
    {
        var lines = WeighingStory.Table().Split('\n');
        var turned = lines.Take(8).Select(line => string.Join(",,", Enumerable.Reverse(line.Split(',')))).Prepend("内容,,项目").Concat(lines.Skip(8));
        Read(Encoding.UTF8.GetBytes(string.Join('\n', turned))).Result().ShouldBe(Read(Encoding.UTF8.GetBytes(WeighingStory.Table())).Result());
    }

    [Theory]
    [InlineData("V025", "V999", "没有案由V999")]
    [InlineData("V025", "V024至V026", "不是案由编号")]
    [InlineData("2026年1月1日", "明年", "施行日期")]
    [InlineData("模型,公式", "模型,随意", "不在选项中")]
    [InlineData("20%", "0.2", "去掉了百分号")]
    [InlineData("3,,31", "3,,0", "大于上一档")]
    [InlineData("故意,5", "故意,五", "不是数字")]
    [InlineData("故意,5", "故意,-5", "罚款反而减少")]
    [InlineData("F2,主观过错", ",主观过错", "另一因素")]
    [InlineData("F1=2；", "F1=3；", "没有档次3")]
    [InlineData("0,100000,F1=2；F2=2,80000", "", "2至200个测试向量")]
    [InlineData("＋F2）", "＋F3）", "不是因素编号")]
    public void A_fault_in_a_workbook_is_named(string good, string bad, string said)
    {
        Read(Encoding.UTF8.GetBytes(WeighingStory.Table().Replace(good, bad, StringComparison.Ordinal))).Try(out _, out var why).ShouldBeFalse();
        string.Join(' ', why.Fields?.Values.SelectMany(each => each) ?? [why.Message]).ShouldContain(said);
    }

    [Theory]
    [InlineData("渝环罚〔2024〕10号", "Penalty", "渝环罚/2024/10")]
    [InlineData("渝环（两江）罚字〔2019〕71号", "Penalty", "渝环(两江)罚字/2019/71")]
    [InlineData("巫山环罚〔2025〕7号", "Penalty", "巫山环罚/2025/7")]
    [InlineData("荣环不罚〔2026〕1号", "NoPenalty", "荣环不罚/2026/1")]
    [InlineData("綦环改〔2026〕3号", "Rectification", "綦环改/2026/3")]
    [InlineData("陕A长安环罚〔2023〕9号", "Penalty", "陕A长安环罚/2023/9")]
    [InlineData("陕Ｅ白水环罚【２０２４】 1 号", "Penalty", "陕E白水环罚/2024/1")]
    [InlineData("郑环罚决字〔2021〕019号", "Penalty", "郑环罚决字/2021/19")]
    [InlineData("郑港环罚决字〔2021〕1号", "Penalty", "郑港环罚决字/2021/1")]
    [InlineData("惠环罚决字〔2019〕第045号", "Penalty", "惠环罚决字/2019/45")]
    [InlineData("豫0185环罚决字〔2023〕22号", "Penalty", "豫0185环罚决字/2023/22")]
    [InlineData("豫0724环不罚决字〔2024〕2号", "NoPenalty", "豫0724环不罚决字/2024/2")]
    [InlineData("济环责改〔2019〕47号", "Rectification", "济环责改/2019/47")]
    [InlineData("津丽环罚字[2020]102002号", "Penalty", "津丽环罚字/2020/102002")]
    [InlineData("京环保监察罚字〔2016〕26号", "Penalty", "京环保监察罚字/2016/26")]
    [InlineData("演环按罚〔2026〕1号", "Penalty", "演环按罚/2026/1")]
    [InlineData("演环罚告〔2026〕1号", "Notice", "演环罚告/2026/1")]
    [InlineData("演环查(扣)〔2026〕1号", "Measure", "演环查(扣)/2026/1")]
    [InlineData("改则环停产〔2026〕1号", "Measure", "改则环停产/2026/1")]
    [InlineData("渝环罚2024年10号", null, null)]
    public void A_number_is_read_in_each_real_form(string typed, string? kind, string? key) =>
        (DecisionNumber.Read(typed)?.Kind.ToString(), DecisionNumber.Read(typed)?.Key).ShouldBe((kind, key));

    [Theory]
    [InlineData("化学需氧量1270mg/L,超过GB8978-1996三级标准限值1.54倍", 1.54)]
    [InlineData("氨氮超标0.2倍，总磷超标12倍", 12.0)]
    [InlineData("超过限值，是限值的2倍", null)]
    [InlineData("超过了限值的2.5倍", null)]
    public void The_multiple_is_taken_from_words_only_where_they_are_plain(string facts, double? times) =>
        Multiple.FindInText(facts).ShouldBe(times?.ToDecimal());

    [Fact]
    public void The_flow_is_that_of_the_greatest_Beijing_day_or_hour_of_normal_readings()
    {
        Reading[] water = [Hour(true, 7, 23, 100), Hour(true, 8, 0, 70), Hour(true, 8, 9, 50), Hour(true, 8, 10, 900, 'D')];
        GreatestFlow.Of(water, null).ShouldBe(new GreatestFlow(new(2026, 9, 8), 2, 432));
        GreatestFlow.Of([Hour(false, 8, 0, 2), Hour(false, 8, 1, 3)], (_, sent) => sent / 2).ShouldBe(new GreatestFlow(new(2026, 9, 8), 1, 5400));
        GreatestFlow.Of([Hour(false, 8, 0, 2)], (_, _) => null).ShouldBeNull();
        GreatestFlow.Of(water, (_, sent) => sent).ShouldBeNull();

        static Reading Hour(bool ofWater, int day, int hour, decimal value, char flag = 'N') =>
            new("MN", PeriodKind.Hour, CaseStory.Beijing(2026, 9, day, hour), 0, [new FactorReading(GreatestFlow.CodeOf(ofWater), flag) { Value = value }]);
    }

    /// <summary>A worked example of a list of leniency: with these facts the file speaks against an item, or does not.</summary>
    internal static void Example(JsonElement example)
    {
        var item = Law
            .Book.LeniencyOn("611002", new(2026, 9, 1))
            .SelectMany(list => list.Items)
            .Single(each => each.Id == example.GetProperty("item").GetString());
        var facts = example.GetProperty("facts").EnumerateObject();
        List<Known> known =
        [
            .. facts.Select(each => new Known(Enum.GetValues<KnownFact>().Single(fact => fact.ToLawWord() == each.Name), each.Value.GetDecimal(), "", [], [])),
        ];
        item.Conditions.Any(condition => ConditionFit.Of(condition, known).Met == false).ShouldBe(example.GetProperty("barred").GetBoolean());
    }

    [Theory]
    [InlineData("lighter", 30, 50, true)]
    [InlineData("lighter", 50, 30, false)]
    [InlineData("may", 30, 50, false)]
    public void A_list_names_the_share_that_an_item_takes_off(string effect, int min, int max, bool loads)
    {
        var items = $$"""
            "province":"44","items":[{"id":"apology","name_zh":"公开道歉承诺","effects":["{{effect}}"],"article":"某规定第14条",
            "lowers_percent":{"least":{{min}},"most":{{max}} },"conditions":[{"id":"said","text_zh":"公开道歉","proof_zh":"登报的声明"}]}]
            """;
        var (book, faults) = Rulebook.Load([Law.File("leniency/x.json", Law.Head("leniency", "x", "2026-01-01", items))]);
        faults.Count.ShouldBe(loads ? 0 : 1);
        book.LeniencyOn("440100", new(2026, 9, 1)).Select(list => list.Items.Single().Cut).ShouldBe(loads ? [new FineCut(30, 50)] : []);
    }

    [Fact]
    public void The_distance_is_the_formula_that_the_page_shows()
    {
        var mine = new Traits(1, 1, 1, "废水超标", "611002", new(2026, 1, 1));
        Traits.Distance(mine.MeasureDifferences(mine)).ShouldBe(0);
        // ln 2 ÷ ln 4; ln 30 ÷ ln 30; unknown; one pair of three and three; the same city; the same day.
        var apart = mine.MeasureDifferences(new(3, 30, null, "废气超标", "611021", new(2026, 1, 1)));
        Traits.Distance(apart).ShouldBe(0.3 * 0.5 + 0.15 + 0.15 * 0.5 + 0.2 * 2 / 3 + 0.1 * 0.25, 1e-9);
    }

    [Fact]
    public void An_outlier_needs_five_fines_to_stand_out_from_and_more_than_a_yuan()
    {
        FineSpread.Of([new(1), new(2), new(3), new(4)]).ShouldBeNull();
        var alike = FineSpread.Of(Enumerable.Repeat(new Money(100000), 5))!;
        (alike.DescribeOutlier(new(130000)), alike.DescribeOutlier(new(70000))).ShouldBe((null, null));
        alike.DescribeOutlier(new(69999))!.ShouldContain("明显低于");
    }
}
