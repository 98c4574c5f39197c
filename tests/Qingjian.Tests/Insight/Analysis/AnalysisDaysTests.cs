using System.Globalization;
using System.Text.Json;
using Qingjian.Insight.Analysis;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Analysis;

public sealed class AnalysisDaysTests
{
    [Fact]
    public void Each_period_has_the_days_that_the_pages_give_it()
    {
        var text = File.ReadAllText(Path.Combine(HostFixture.Repository, "tests", "periods.json"));
        foreach (var (today, periods) in JsonSerializer.Deserialize<Dictionary<DateOnly, Dictionary<AnalysisPeriod, string>>>(text)!)
        foreach (var period in Enum.GetValues<AnalysisPeriod>().Except([AnalysisPeriod.Days]))
        {
            AnalysisDays.Of(period, null, null, today, today).Try(out var days, out _).ShouldBeTrue();
            $"{days.From:O}/{days.To:O}".ShouldBe(periods[period]);
        }
    }

    [Theory]
    [InlineData("2027-01-01", "LastWeek", "2026年12月21日至12月27日", "2026年12月14日至12月20日", "2025年12月21日至12月27日")]
    [InlineData("2027-01-01", "ThisWeek", "2026年12月28日至2027年1月1日", "2026年12月21日至12月25日", "2025年12月28日至2026年1月1日")]
    [InlineData("2027-03-30", "ThisMonth", "2027年3月1日至3月30日", "2027年2月", "2026年3月1日至3月30日")]
    [InlineData("2029-03-05", "LastMonth", "2029年2月", "2029年1月", "2028年2月")]
    [InlineData("2027-02-10", "LastQuarter", "2026年第4季度", "2026年第3季度", "2025年第4季度")]
    [InlineData("2026-11-18", "ThisQuarter", "2026年10月1日至11月18日", "2026年7月1日至8月18日", "2025年10月1日至11月18日")]
    [InlineData("2026-11-18", "LastYear", "2025年", "2024年", "2024年")]
    public void A_period_is_held_against_as_much_of_an_earlier_one(string today, string period, string days, string before, string yearBefore)
    {
        var day = DateOnly.Parse(today, CultureInfo.InvariantCulture);
        AnalysisDays.Of(Enum.Parse<AnalysisPeriod>(period), null, null, day, day).Try(out var found, out _).ShouldBeTrue();
        (
            found.Describe(),
            found.GetComparisonDays(AnalysisCompare.Before)!.Describe(),
            found.GetComparisonDays(AnalysisCompare.YearBefore)!.Describe()
        ).ShouldBe((days, before, yearBefore));
    }
}
