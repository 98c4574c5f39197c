using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Counting;

public sealed class CountedCellTests
{
    private sealed record Row(decimal? Value) : CountedRow("", "", "611002", null);

    [Theory]
    [InlineData(Aggregate.Sum, 0, 66.0)]
    [InlineData(Aggregate.Mean, null, 6.0)]
    [InlineData(Aggregate.Median, null, 6.0)]
    [InlineData(Aggregate.NinthDecile, null, 10.0)]
    public void A_row_without_a_value_is_not_nought(Aggregate how, int? ofNone, double ofEleven)
    {
        var measure = Measure.Over<Row>(how, "k", "", "", "", row => row.Value);
        CountedCell.Of(measure, [new Row(null)], "").Value.ShouldBe(ofNone);
        var cell = CountedCell.Of(measure, [new Row(null), .. Enumerable.Range(1, 11).Reverse().Select(value => new Row(value))], "");
        (cell.Value, cell.Rows).ShouldBe((ofEleven.ToDecimal(), 11));
        Row[] groups = [new(9) { Times = 2 }, new(null) { Times = 5 }, new(1) { Times = 3 }, new(4)];
        CountedCell.Of(measure, groups, "").ShouldBe(CountedCell.Of(measure, groups.SelectMany(row => Enumerable.Repeat(new Row(row.Value), row.Times)), ""));
    }

    [Fact]
    public void A_member_of_any_signs_finds_itself_alone()
    {
        var condition = new CountQuestion().WithCondition("article", "甲;乙|丙:50%*").ParseConditions().Single();
        new[] { "甲;乙|丙:50%*", "甲;乙|丙:50%丁", "甲", "" }.Select(key => condition.Matches(new(key, ""))).ShouldBe([true, false, false, false]);
    }

    [Fact]
    public void A_week_begins_on_Monday_in_whichever_year()
    {
        var week = Periods.ListDownTo(Grain.Day).Single(period => period.Key == "week");
        Periods.Between(week, new(2026, 12, 27), new(2027, 1, 4)).Select(member => member.Key).ShouldBe(["2026-12-21", "2026-12-28", "2027-01-04"]);
    }
}
