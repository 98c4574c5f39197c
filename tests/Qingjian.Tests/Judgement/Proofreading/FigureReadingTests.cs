using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Proofreading;
using Qingjian.Judgement.Proofreading.Reading;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement.Proofreading;

/// <summary>Sums and periods as papers write them.</summary>
public sealed class FigureReadingTests
{
    [Theory]
    [InlineData("处罚款12,500.50元。", 12_500.5, null, true, false)]
    [InlineData("罚款3万5千元。", 35_000, null, true, false)]
    [InlineData("罚款壹佰元伍角叁分。", 100.53, null, true, false)]
    [InlineData("罚款人民币贰万元整（¥30000元）。", 30_000, 20_000, true, false)]
    [InlineData("作出2万元的罚款。", 20_000, null, true, false)]
    [InlineData("合计罚款5万元。", 50_000, null, true, true)]
    [InlineData("没收违法所得8000元。", 8_000, null, false, false)]
    [InlineData("可以处罚款十万元以下。", 100_000, null, false, false)]
    [InlineData("罚款不得低于2万元。", 20_000, null, false, false)]
    public void A_sum_is_read_in_figures_and_words_and_a_bound_or_a_gain_is_no_fine(string text, double yuan, int? inWords, bool fine, bool total) =>
        AmountReader.FindAll(new(text)).ShouldHaveSingleItem().Value.ShouldBe(new(new(yuan.ToDecimal()), Money.Of(inWords), fine, total));

    [Theory]
    [InlineData("六十日", 60, DeadlineUnit.Day, false)]
    [InlineData("１５天以内", 15, DeadlineUnit.Day, false)]
    [InlineData("5个工作日内", 5, DeadlineUnit.Day, true)]
    [InlineData("6个月", 6, DeadlineUnit.Month, false)]
    [InlineData("半年", 6, DeadlineUnit.Month, false)]
    [InlineData("两年", 24, DeadlineUnit.Month, false)]
    public void A_period_is_read_in_days_or_months(string words, int count, DeadlineUnit unit, bool working) =>
        ToldPeriod.Read(words).ShouldBe(new(count, unit, working));

    [Fact]
    public void Each_period_of_a_paper_belongs_to_what_is_to_be_done_within_it()
    {
        var told = new PeriodReader(
            new(
                "可在五日内陈述、申辩或者要求听证。限十五日内缴纳罚款。可在六十日内申请行政复议，也可在六个月内提起行政诉讼。对复议决定不服的，可在十日内起诉。"
            ),
            0
        );
        new[] { told.State, told.Hearing, told.Pay, told.Review, told.Sue, told.SueAfterReview }
            .Select(period => period?.Value)
            .ShouldBe(["5日", "5日", "15日", "60日", "6个月", "10日"]);
    }
}
