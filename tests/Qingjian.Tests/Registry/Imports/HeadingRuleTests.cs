using Qingjian.Platform.Files.Sheets;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>How the headings, the closing lines and the names in a list of another system are told.</summary>
public sealed class HeadingRuleTests
{
    private static readonly TemplateColumn[] Columns =
    [
        new("单位名称", "") { Also = ["企业名称"] },
        new("统一社会信用代码", ""),
        new("罚款（元）", "") { Also = ["处罚金额（元）"] },
        new("决定日期", ""),
        new("地址", ""),
    ];

    private static List<SheetRow> Rows(params string[] lines) => [.. lines.Select((line, at) => new SheetRow(at + 1, line.Split('|')))];

    [Theory]
    [InlineData("企业 名称", "单位名称", "单位名称")]
    [InlineData("罚款", "罚款（元）", "罚款（元）")]
    [InlineData("处罚金额/万元", "罚款（元）", "罚款（元）")]
    [InlineData("处罚金额", null, null)]
    [InlineData("决定时间", "决定日期", "决定日期")]
    [InlineData("行政相对人代码_1（统一社会信用代码）", "统一社会信用代码", "统一社会信用代码")]
    [InlineData("处罚机关代码（统一社会信用代码）", null, null)]
    [InlineData("生产经营地址", null, "地址")]
    [InlineData("信用代码", null, "统一社会信用代码")]
    [InlineData("名称", null, "单位名称")]
    [InlineData("举报人地址", null, null)]
    [InlineData("码", null, null)]
    public void A_heading_leads_to_its_column_by_name_or_by_likeness_but_not_where_it_names_another_party(string heading, string? named, string? similar) =>
        (HeadingMatcher.FindByName(heading, Columns), HeadingMatcher.FindSimilar(heading, Columns)).ShouldBe((named, similar));

    [Theory]
    [InlineData("合计||12|3.5万元", "合计")]
    [InlineData("|（以下空白）", "(以下空白)")]
    [InlineData("填表人：|张三|2026年1月5日", "填表人")]
    [InlineData("审核|李四|批准|王五", "审核")]
    [InlineData("合计|某化工厂|12", null)]
    [InlineData("负责人|张三", null)]
    [InlineData("某化工厂|联系人：张三", null)]
    [InlineData("填表人：|张三|某化工厂", null)]
    [InlineData("某化工厂", null)]
    [InlineData("||", null)]
    public void Totals_and_signatures_are_no_rows_of_a_list(string line, string? word) => ClosingLine.Detect(line.Split('|')).ShouldBe(word);

    [Fact]
    public void A_merged_heading_reaches_over_the_columns_below_it_and_a_unit_joins_its_heading()
    {
        var table = Rows("监测结果|||||", "名称|废水||废气||备注", "|氨氮|总磷|烟尘||", "|mg/L||||");
        var headings = HeadingLevels.FindRowsEndingAt(table, 3);
        headings.Select(row => row.Number).ShouldBe([2, 3, 4]);
        HeadingLevels
            .ListByColumn(headings)
            .Select(levels => string.Join('>', levels))
            .ShouldBe(["名称", "废水>氨氮（mg/L）", "废水>总磷", "废气>烟尘", "", "备注"]);
    }

    [Theory]
    [InlineData("|废水|废气", "名称|氨氮|烟尘", true)]
    [InlineData("名称|废水", "名称|氨氮", true)]
    [InlineData("名称|氨氮", "单位|mg/L", true)]
    [InlineData("名称|氨氮", "—|mg/L", true)]
    [InlineData("名称|氨氮", "某厂|达标", false)]
    [InlineData("单位：某局|月报", "|氨氮", false)]
    [InlineData("日期|2026-01-05", "|氨氮", false)]
    public void A_row_above_belongs_to_the_headings_unless_it_has_facts_or_figures(string upper, string lower, bool belongs) =>
        HeadingLevels.FindRowsEndingAt(Rows(upper, lower), 1).Count.ShouldBe(belongs ? 2 : 1);

    [Fact]
    public void Headings_have_at_most_four_rows() => HeadingLevels.FindRowsEndingAt(Rows([.. Enumerable.Repeat("名称|氨氮", 6)]), 5).Count.ShouldBe(4);

    [Theory]
    [InlineData("商洛恒源化工有限公司", true, true)]
    [InlineData("商洛市恒原化工有限公司", true, true)]
    [InlineData("商洛市恒源新化工有限公司", true, true)]
    [InlineData("商洛市恒源化有限公司", true, true)]
    [InlineData("恒源化工", false, true)]
    [InlineData("陕西商洛市恒源化工", false, true)]
    [InlineData("商洛市衡原化工有限公司", false, false)]
    [InlineData("源化工", false, false)]
    public void A_name_is_near_when_it_differs_by_a_level_or_one_character_or_holds_the_other(string typed, bool spelled, bool near)
    {
        var names = new SimilarNames<string>(["商洛市恒源化工有限公司", "丹凤县污水处理厂"], name => name);
        (names.FindSpellings(typed).Count, names.FindAll(typed).Count).ShouldBe((spelled ? 1 : 0, near ? 1 : 0));
    }

    [Fact]
    public void Numbered_plants_are_different_plants_and_more_than_five_near_names_are_no_help()
    {
        var plants = new SimilarNames<string>(["商州区第一污水处理厂"], name => name);
        plants.FindSpellings("商州区第二污水处理厂").ShouldBeEmpty();
        plants.FindSpellings("商州区第污水处理厂").ShouldBeEmpty();
        plants.FindSpellings("商州区第十一污水处理厂").ShouldBeEmpty();
        int CountAmong(int firms) => new SimilarNames<char>("甲乙丙丁戊己"[..firms], sign => $"商洛{sign}记化工建材").FindAll("商洛庚记化工建材").Count;
        (CountAmong(5), CountAmong(6)).ShouldBe((5, 0));
    }
}
