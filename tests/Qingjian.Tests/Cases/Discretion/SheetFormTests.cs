using System.Text;
using Qingjian.Cases.Discretion.Sheets;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Judgement.Discretion;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Judgement;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>Registers with a row for each grade, sheets whose article stands in a note, and sheets of grades. Those written here are invented.</summary>
public sealed class SheetFormTests
{
    private const string Rows = "reported-faults-3/discretion-a-row-for-each-grade.xlsx",
        Percentages = "reported-faults-3/discretion-percentages.xlsx",
        Jiangmen = "jiangmen-discretion.xls";

    private const string Register = """
        一、《建设项目环境保护管理条例》
        序号|违法行为|处罚依据|裁量阶次|适用条件|具体标准
        1|未验先投|第二十三条第一款|较轻|报告表项目|处二十万元以上四十万元以下罚款，对责任人员处五万元罚款
        ||||已经停产|
        |||严重|报告书项目|处以四十至一百万元罚款；对责任人员处五万元以上二十万元以下罚款
        ||逾期不改正的，处100万元以上200万元以下罚款|严重|拒不改正|100万元≤罚款≤200万元
        2|不公开验收报告|《建设项目环境保护管理条例》（2017年修订）第二十三条第二款|较轻|初次|警告
        |||一般|再次|处5万元以上20万元以下罚款
        """;

    private const string Grades = """
        超标排放大气污染物裁量表
        裁量因素|裁量因子|裁量等级
        超标倍数|3倍以上|5
        |不足3倍|3
        持续时间|不足5天|1
        |5天以上|2
        排放区域|二类区|1
        |一类区|4级
        注：适用于《大气污染防治法》第九十九条第二项。不涉及的因素不参与计算。
        """;

    private const string Squares = "下限+(上限-下限)×[(第一项÷5)²+平均((其他÷5)^2)]×50%";

    private static readonly Lazy<List<TierChoice>> Tiers = new(() => TierChoice.All(Law.Book, new(2026, 9, 1), "611000"));

    [Fact]
    public void A_register_gives_a_table_for_each_sentence_of_the_article_and_for_the_persons()
    {
        var read = Read(Register);
        read.Select(sheet => $"{sheet.Clause} {sheet.Name}")
            .ShouldBe(["序号1 未验先投", "序号1 未验先投（对个人）", "序号1 未验先投（逾期不改正的）", "序号2 不公开验收报告"]);
        read.Select(Bands).ShouldBe(["200000-400000 200000-400000 400000-1000000", "50000-50000 50000-50000 50000-200000", "1000000-2000000", "50000-200000"]);
        Table(read[0]).Factors[0].Options.Select(option => option.Text).ShouldBe(["较轻，报告表项目", "较轻，已经停产", "严重，报告书项目"]);
        read.Select(sheet => Matched(sheet)[0].Split('/')[^1]).ShouldBe(["unbuilt", "unbuilt@persons", "unbuilt#defied", "regulation"]);
        read[0].Notes.Single().ShouldContain("第4行没有写罚款");
        read[3].Notes.Single().ShouldContain("没有罚款（警告）");
    }

    [Theory]
    [InlineData("处5万元以上20万元以下罚款", "处二三万元罚款", "无法识别数额")]
    [InlineData("处5万元以上20万元以下罚款", "处5万元罚款，情节严重的处20万元罚款", "两个罚款数额")]
    [InlineData("处5万元以上20万元以下罚款", "处5万元以上20万元以下罚款，每超过一日增加一万元", "逐项累加")]
    [InlineData("处5万元以上20万元以下罚款", "", "有情节而没有罚款")]
    [InlineData("处5万元以上20万元以下罚款", "警告", "都没有罚款")]
    [InlineData("（2017年修订）第二十三条第二款", "有关规定", "未读取到条款")]
    public void An_item_that_cannot_be_read_is_named_with_its_cause_and_stops_no_other(string right, string wrong, string said)
    {
        var read = Read(Register.Replace(right, wrong, StringComparison.Ordinal));
        read.Select(sheet => sheet.Body is null).ShouldBe([false, false, false, true]);
        read[3].Faults[0].ShouldContain(said);
    }

    [Fact]
    public void The_unit_may_stand_in_the_heading_and_a_list_of_leniency_stays_one()
    {
        const string cited = "1|不监测|《水污染防治法》第八十二条第一项";
        Bands(Read($"序号|违法行为|法律依据|违法情节|罚款（万元）\n{cited}|初次|2-5\n|||再次|5-20").Single()).ShouldBe("20000-50000 50000-200000");
        Read($"序号|违法行为|违反条款|不予处罚的情形|处罚标准\n{cited}|初次|2万元以上20万元以下").Single().IsItem.ShouldBeTrue();
    }

    [Fact]
    public void A_register_may_have_weights()
    {
        var table = Table(
            Read(
                    """
                    序号|违法行为|法律依据|裁量因素|裁量因子|百分值|备注
                    1|不监测|《水污染防治法》第八十二条第一项|裁量起点||10%|罚款金额=百分值之和×20万元
                    |||次数|初次|0%
                    ||||再次|90%
                    """
                )
                .Single()
        );
        (table.Start, table.WrittenFor!.Most, table.Factors.Single().Options.Count).ShouldBe((10m, 200_000m, 2));
    }

    [Fact]
    public void Sheets_of_percentages_take_their_names_from_the_title_and_their_articles_and_rounding_from_the_note()
    {
        var read = Read(
            """
            不监测
            裁量因素|裁量因子|百分值
            次数|初次|10%
            |再次|100%
            说明：依据《水污染防治法》第八十二条第一项。罚款金额＝百分值之和×20万元，舍去不足一千元的部分。
            《水污染防治法》第八十一条拒绝检查
            裁量因素|裁量因子|百分值
            裁量起点||10%
            方式|拖延|0%
            |暴力|90%
            """
        );
        read.Select(sheet => (sheet.Name, sheet.Penalty.Single().Article, Table(sheet).Start, Table(sheet).Rounding))
            .ShouldBe([("不监测", 82, 0m, new FineRounding(RoundingWay.Down, 1_000)), ("《水污染防治法》第八十一条拒绝检查", 81, 10m, null)]);
    }

    [Theory]
    [InlineData("罚款金额按“千”取整（舍去不足一千元的部分）。", "向下取整到千元")]
    [InlineData("计算结果四舍五入到百位。", "四舍五入到百元")]
    [InlineData("罚款数额向下取整到元。", "向下取整到元")]
    [InlineData("罚款金额按千元取整。", null)]
    [InlineData("超标倍数四舍五入到十位。", null)]
    public void A_remark_rounds_only_where_it_names_the_way_and_the_unit(string remark, string? rule) =>
        (SheetRemark.ParseRounding(remark)?.InWords()).ShouldBe(rule);

    [Fact]
    public void A_sheet_of_grades_takes_the_formula_of_the_general_part()
    {
        Read(Grades).Single().Faults.Single().ShouldContain("等级表的公式");
        var sheet = Read(Grades, Squares).Single();
        var table = Table(sheet);
        table.Formula.ShouldBe("LOW+(HIGH-LOW)*((F1/5)^2+mean((F2/5)^2,(F3/5)^2))*0.5");
        table.Factors.Select(factor => (factor.Options[0].Grade, factor.MayNotApply)).ShouldBe([(3m, false), (1m, true), (1m, true)]);
        (TableTrial.FindFlaw(table), Matched(sheet).Single()).ShouldBe((null, "V004/pre_code"));
    }

    [Theory]
    [InlineData("罚款金额＝法定下限＋（法定上限－法定下限）×（各因素等级的平均值－1）÷4。", "LOW+(HIGH-LOW)*(mean(F1,F2,F3)-1)/4")]
    [InlineData("X=N+(M-N)×A/15，其中N为法定处罚下限，M为法定处罚上限，A为裁量等级之和。", "LOW+(HIGH-LOW)*(F1+F2+F3)/15")]
    [InlineData("罚款金额＝最高罚款数额×等级之和÷15×地区系数。", "“地区系数”无法识别")]
    [InlineData("罚款金额＝上限×（首要因素＋平均（其他））÷10。", "未注明首要因素")]
    [InlineData("罚款金额＝上限×第一项÷5。", "全部因素")]
    public void The_formula_of_a_note_is_read_where_every_word_of_it_is_known(string note, string read)
    {
        var sheet = Read(Grades + note).Single();
        (sheet.Body is null ? sheet.Faults.Single() : Table(sheet).Formula!).ShouldContain(read);
    }

    [Theory]
    [InlineData("裁量因素|1级|2级|3级|4级|5级")]
    [InlineData("裁量因素|裁量等级\n|1|2|3|4|5")]
    public void The_grades_may_head_the_columns(string head) =>
        Table(Read($"处罚依据：《大气污染防治法》第九十九条\n{head}\n超标倍数|不足1倍|/|1至3倍|/|3倍以上\n次数|初次||||再次", "上限×平均(各项)÷5").Single())
            .Factors.Select(factor => string.Concat(factor.Options.Select(option => option.Grade)))
            .ShouldBe(["135", "15"]);

    [FactWithShared(Rows)]
    public void The_reported_register_is_one_table()
    {
        var sheet = Shared(Rows).Single();
        (Bands(sheet), Matched(sheet).Single()).ShouldBe(("100000-300000 300000-600000 300000-600000 600000-1000000", "V004/pre_code"));
    }

    [FactWithShared(Percentages)]
    public void The_reported_percentages_are_one_table()
    {
        var sheet = Shared(Percentages).Single();
        var table = Table(sheet);
        (table.Start, table.WrittenFor!.Most, Matched(sheet).Single()).ShouldBe((10m, 1_000_000m, "V004/pre_code"));
        table.Factors.SelectMany(factor => factor.Options).Select(option => option.Percent).ShouldBe([0, 45, 0, 45]);
    }

    [FactWithShared(Jiangmen)]
    public void The_workbook_of_Jiangmen_is_read_but_for_increments_and_slips()
    {
        var read = Shared(Jiangmen);
        read.DistinctBy(sheet => sheet.Clause).Count().ShouldBe(165);
        read.Where(sheet => sheet.Body is null).Select(sheet => sheet.Clause[2..]).ShouldBe(["2-6", "2-8", "2-25", "3-3", "3-4", "4-27", "10-16", "11-1"]);
        read.Count(sheet => sheet.Body is not null && Matched(sheet).Count > 0).ShouldBeGreaterThan(110);
        // The table for a defied order begins with the highest fine of the ordinary tier, and is not for that tier.
        read.Where(sheet => sheet.Clause == "序号2-9").Select(sheet => Matched(sheet).Single()).ShouldBe(["V023/pre_code", "V023/pre_code#defied"]);
    }

    private static List<string> Matched(ReadSheet sheet) =>
        TierChoice.MatchSheet(Tiers.Value, Table(sheet), sheet.Penalty, sheet.Duty).ConvertAll(tier => tier.Key);

    private static string Bands(ReadSheet sheet) =>
        string.Join(' ', Table(sheet).Factors.Single().Options.Select(option => $"{option.Band!.Least:0}-{option.Band.Most:0}"));

    private static List<ReadSheet> Shared(string name) => Read(File.ReadAllBytes(SharedData.PathOf(name)), null);

    private static List<ReadSheet> Read(string cells, string? formula = null) => Read(Encoding.UTF8.GetBytes(cells.Replace('|', '\t')), formula);

    private static List<ReadSheet> Read(byte[] file, string? formula)
    {
        ImportSheets.Read(new MemoryStream(file), formula).Try(out var sheets, out var why).ShouldBeTrue(why?.Message);
        return sheets;
    }

    private static DiscretionTable Table(ReadSheet sheet)
    {
        sheet.Faults.ShouldBeEmpty();
        OwnTable
            .Read(ImportSheets.ComposeLawFile("own", new("表", "厅", "文号", new(2022, 1, 1)), sheet))
            .Try(out var table, out var why)
            .ShouldBeTrue(why?.Message);
        return table;
    }
}
