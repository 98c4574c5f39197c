using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

// What is imposed, and how the papers say it.
public sealed partial class WholeCaseTests
{
    [Theory]
    [InlineData(null, 199999.99, false, false)]
    [InlineData(null, 200000.0, false, true)]
    [InlineData(150000.0, 150000.0, false, false)]
    [InlineData(200000.0, 1.0, false, true)]
    [InlineData(null, 5000.0, true, true)]
    [InlineData(null, 4999.0, true, false)]
    [InlineData(null, null, false, true)]
    public void Fine_and_confiscation_are_each_held_against_the_threshold_by_arts_46_and_89(double? fine, double? gains, bool person, bool heavy)
    {
        var penalty = new Penalty(false, Money.Of(fine?.ToDecimal()), ["没收违法所得"]) { Confiscated = Money.Of(gains?.ToDecimal()) };
        (new ThresholdForCase(5000, 200000, true, "").ExplainHeavy(person ? PartyKind.Person : PartyKind.Organisation, penalty) is not null).ShouldBe(heavy);
    }

    [Fact]
    public async Task A_small_confiscation_opens_neither_hearing_nor_discussion_and_stands_in_every_paper()
    {
        var story = await Confiscating(12000, fine: 150000);
        await story.RefusedUnder("第四十六条", story.Party, "hearing-request", new { reason = "" }, "no-hearing-right");
        (await story.Plain("DOC18")).ShouldContain("所以打算罚款150000元；没收违法所得12000元。");
        story.Day(10, 23);
        await story.DecideAndServe();
        foreach (var code in new[] { "DOC16", "DOC18", "DOC25" })
        {
            var words = await story.Words(code);
            words.ShouldContain("2．没收违法所得12000元（大写：人民币壹万贰仟元整）", customMessage: code);
            words.ShouldContain("上述行为的时间：2026年9月8日；地点：商州区城关街道演示丹江水质净化有限公司总排口。", customMessage: code);
        }
        (await story.Words("DOC25")).ShouldContain("没收的违法所得，限于收到本决定书之日起十五日内到");
        var plain = await story.Plain("DOC25");
        plain.ShouldContain("所以决定罚款150000元；没收违法所得12000元。");
        plain.ShouldContain("交清罚款和没收的违法所得：最后一天是2026年11月9日");
    }

    [Fact]
    public async Task A_large_confiscation_opens_both_and_the_votes_stay_out_of_the_title_on_the_time_line()
    {
        var story = await Confiscating(200000);
        (await story.Plain("DOC18H")).ShouldContain("所以打算没收违法所得200000元。");
        story.Day(10, 21);
        await story.RefusedUnder("没收较大数额违法所得", story.Leader, "decide", new { }, "discussion-needed");
        await story.Discuss();
        var step = (await story.Read(story.Leader))["steps"]!.AsArray().Single(each => ((string)each!["title"]!).Contains("登记集体讨论"))!;
        ((string)step["title"]!).ShouldBe("登记集体讨论");
        ((string)step["reason"]!).ShouldStartWith("2人同意，0人不同意");
        await story.DecideAndServe();
        (await story.Plain("DOC25")).ShouldContain("交清没收的违法所得：最后一天是2026年11月6日");
    }

    [Fact]
    public async Task An_amount_is_confiscated_only_with_its_kind()
    {
        var story = await Investigating();
        await story.Act(story.Officer, "basis", new { key = "V003/code", reason = "行为时的法律" });
        await story.Refused(story.Officer, "submit-report", Report([], 12000), "confiscation");
    }
}
