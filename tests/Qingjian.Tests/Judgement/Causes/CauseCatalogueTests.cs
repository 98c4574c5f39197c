using Qingjian.Judgement.Causes;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

public class CauseCatalogueTests
{
    private static readonly CauseCatalogue Catalogue = Law.Book.Causes(new DateOnly(2026, 9, 1));

    private static IEnumerable<string> Candidates(string code, string act, string decision) =>
        Catalogue.Candidates(code, DateOnly.Parse(act), DateOnly.Parse(decision)).Select(cause => $"{cause.Code}/{cause.Regime}").Distinct();

    [Theory]
    // Both bases are listed, none is picked.
    [InlineData("V003", "2026-08-10", "2026-09-01", "V003/pre_code", "V003/code")]
    // What the code merged leads to its successor, but not to the successor's own old law.
    [InlineData("V010", "2025-08-10", "2026-09-01", "V010/pre_code", "V009/code")]
    [InlineData("V048", "2026-04-01", "2026-09-15", "V048/pre_code", "V047/code")]
    [InlineData("V006", "2026-04-01", "2026-09-15", "V006/pre_code", "V005/code")]
    // Where the code has its own article, the regulation is no basis any more; where it has none, it is the only one.
    [InlineData("V002", "2026-09-01", "2026-09-15", "V002/code")]
    [InlineData("V021", "2026-09-01", "2026-09-15", "V021/regulation")]
    // Decided before the code: nobody sees it yet.
    [InlineData("V003", "2026-08-01", "2026-08-14", "V003/pre_code")]
    public void The_candidates_are_the_law_of_the_act_and_what_came_since(string code, string act, string decision, params string[] bases) =>
        Candidates(code, act, decision).ShouldBe(bases, ignoreOrder: true);

    [Fact]
    public void Every_tier_names_the_duty_and_the_place_that_punishes_it()
    {
        foreach (var (cause, tier) in Catalogue.All.SelectMany(cause => cause.Basis.Tiers.Select(tier => (cause, tier))))
        {
            Citation.Parse(tier.Penalty ?? cause.PenaltyArticle).ShouldNotBeNull(cause.Key);
            // Where no article states the duty, a note says so and the officer fills it in.
            if ((tier.Duty ?? cause.Basis.Duty) is { } duty)
                Citation.Parse(duty).ShouldNotBeNull(cause.Key);
            else
                cause.Basis.Note.ShouldNotBeNull(cause.Key);
            tier.Further.SelectMany(each => each.Kinds).ShouldBeSubsetOf(FurtherPenalty.Known, cause.Key);
        }
        Catalogue.All.Select(cause => cause.Key).ShouldBeUnique();
    }

    [Theory]
    // As real decisions cite them.
    [InlineData("V006", "pre_code", "大气污染防治法第20条第2款", "大气污染防治法第99条第3项")]
    [InlineData("V009", "pre_code", "大气污染防治法第24条第1款", "大气污染防治法第100条第3项")]
    [InlineData("V029", "pre_code", "大气污染防治法第45条", "大气污染防治法第108条第1项")]
    [InlineData("V003", "pre_code", "水污染防治法第10条", "水污染防治法第83条第2项")]
    [InlineData("V024", "pre_code", "环境影响评价法第25条", "环境影响评价法第31条第1款")]
    [InlineData("V003", "code", "生态环境法典第151条", "生态环境法典第1107条")]
    public void Articles_paragraphs_and_items_are_those_of_the_text(string code, string regime, string duty, string penalty)
    {
        var cause = Catalogue.All.Single(each => each.Key == $"{code}/{regime}");
        (cause.LawArticle, cause.PenaltyArticle).ShouldBe((duty, penalty));
    }

    // Facts of published decisions (2016 to 2025, government sites), shortened; the last five as officers and verdicts word them.
    [Theory]
    [InlineData("污水总排口化学需氧量1270mg/L，超过GB8978-1996三级标准限值1.54倍", "water", "2019-01-11", "V003")]
    [InlineData("厂界东侧北B点臭气浓度34，超过天津市恶臭污染物周界限值20", "air", "2020-09-08", "V004")]
    [InlineData("特材车间、重容车间六处手工焊正常工作时烟气回收装置未运行", "air", "2019-07-01", "V006")]
    [InlineData("湿电除尘器未运行，生产过程中不正常运行大气污染防治设施", "air", "2024-03-08", "V006")]
    [InlineData("2台注塑机运行生产，未开启有机废气收集处理设施", "air", "2019-07-01", "V029")]
    [InlineData("压铸车间生产时大门和6处门窗未密闭，废气未有效收集，无组织排放", "air", "2025-07-08", "V029")]
    [InlineData("物料输送皮带廊未完全密闭，生产中粉尘无组织排放", "air", "2020-10-22", "V030")]
    [InlineData("两堆煤矸石约60吨露天堆放，未采取有效覆盖措施", "air", "2021-01-25", "V031")]
    [InlineData("2024年正常生产，未按照排污许可证规定制定自行监测方案并开展自行监测", "other", "2025-11-19", "V007")]
    [InlineData("未取得排污许可证，通过袋式除尘器向外环境排放污染物", "air", "2024-12-04", "V001")]
    [InlineData("投资200万元的镀铬生产线建设项目未依法报批环境影响报告书，擅自开工建设", "other", "2025-12-01", "V024")]
    [InlineData("1号烤漆房废气处理设施活性炭填料不足，可挥发性有机废气直排", "air", "2016-04-26", "V056")]
    [InlineData("废气自动监测设备比对监测不合格，颗粒物比对误差超过允许值", "air", "2026-09-01", "V009")]
    [InlineData("废水在线监测设备比对监测不合格", "water", "2025-09-01", "V010")]
    [InlineData("自动监测数据异常：化学需氧量连续12小时数值恒定不变", "water", "2026-09-01", "V011")]
    [InlineData("喷漆房作业时废气未收集，直接排放", "air", "2026-09-01", "V056")]
    [InlineData("废水总排口手工采样，氨氮12.3mg/L，超过限值8mg/L", "water", "2026-09-01", "V003")]
    public void What_an_officer_writes_leads_to_the_cause_that_was_decided(string facts, string element, string day, string code) =>
        (Catalogue.Suggest(facts, element, DateOnly.Parse(day)) is [var first, ..] ? first : null).ShouldBe(code);

    [Theory]
    [InlineData("times_of_disposal_cost", 3, 5, 500000, 1500000, 2500000)]
    // The floor is on the cost, not on the fine.
    [InlineData("times_of_disposal_cost", 3, 5, 10000, 600000, 1000000)]
    [InlineData("percent_of_total_investment", 1, 5, 2000000, 20000, 100000)]
    [InlineData("yuan", 20000, 200000, 1, 20000, 200000)]
    public void A_range_is_compared_in_yuan(string basis, int min, int max, int counted, int least, int most) =>
        FineRange.Of(min, max, basis, basis == "times_of_disposal_cost" ? 200000 : null, counted).ShouldBe(new FineRange(least, most));

    [Fact]
    public void A_local_cause_holds_within_and_above_its_area_and_the_nearest_assignment_in_force_counts()
    {
        var row = Law.Book.Causes(Law.Day).All[0];
        var local = row with { Basis = row.Basis with { Area = "611000" } };
        new[] { "611002", "610000", "610100" }.Select(local.HoldsIn).ShouldBe([true, true, false]);
        Assignment province = new("省") { Area = "610000", From = Law.Day.AddDays(-9) },
            city =
                new("市")
                {
                    Area = "611000",
                    From = Law.Day,
                    Until = Law.Day,
                };
        var assigned = row with { Entry = row.Entry with { Assignments = [province, city] } };
        new[] { -10, -1, 0, 1 }.Select(days => assigned.FindAssignment("611002", Law.Day.AddDays(days))).ShouldBe([null, province, city, province]);
        assigned.FindAssignment("440100", Law.Day).ShouldBeNull();
    }
}
