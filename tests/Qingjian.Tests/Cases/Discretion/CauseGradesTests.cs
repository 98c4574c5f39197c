using Qingjian.Cases.Discretion;
using Qingjian.Judgement.Discretion;
using Qingjian.Tests.Judgement;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Discretion;

public sealed class CauseGradesTests
{
    private static readonly DiscretionTable National = Law.Book.Discretion("NR-EIA", Law.Day)!.ForRange(new(100_000, 1_000_000));

    // The mildest grade of 报告书 is 3, which adds two twentieths of the range to the minimum.
    [Theory]
    [InlineData("报告书项目未批先建", 190_000, "报告书（非生产型）")]
    [InlineData("报告表项目未批先建", 100_000, "报告表（非生产型）")]
    public void A_class_that_was_not_found_out_is_the_mildest_that_agrees_with_the_cause(string cause, int fine, string grade)
    {
        var table = CauseGrades.Keep(National, cause);
        Qingjian.Judgement.Discretion.Discretion.Suggest(table, new Dictionary<string, IReadOnlyList<string>>()).Try(out var result, out _).ShouldBeTrue();
        result.Final.Yuan.ShouldBe(fine);
        result.Working.ShouldContain(line => line.Contains(grade));
    }

    [Theory]
    [InlineData("报告书项目未批先建", "登记表|报告表|报告书", "报告书")]
    [InlineData("报告表项目未批先建", "登记表|报告表|报告书|其他", "报告表|其他")]
    [InlineData("报告表项目未批先建", "报告书（表）未报批|报告书、表未批准|报告表已重报|报告书已重报", "报告书（表）未报批|报告书、表未批准|报告表已重报")]
    [InlineData("报告表项目未批先建", "报告书（生态类）|报告书（污染类）", "报告书（生态类）|报告书（污染类）")]
    [InlineData("未验先投", "报告表|报告书", "报告表|报告书")]
    [InlineData("报告书、报告表质量问题", "报告表|报告书", "报告表|报告书")]
    public void A_province_keeps_the_grades_that_the_cause_does_not_rule_out(string cause, string grades, string kept)
    {
        var factor = National.Factors[0] with { Options = [.. grades.Split('|').Select((text, at) => new DiscretionOption($"{at}", text, at))] };
        var options = CauseGrades.Keep(National with { Factors = [factor] }, cause).Factors[0].Options;
        string.Join('|', options.Select(option => option.Text)).ShouldBe(kept);
    }
}
