using Qingjian.Monitoring.Devices.Laboratory;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Devices.Laboratory;

public sealed class PlanPeriodsTests
{
    [Theory]
    [InlineData("每季度", "2026-04-01", "第1季度")]
    [InlineData("每季度", "2026-03-31", "")]
    [InlineData("每月", "2026-03-15", "1月 2月")]
    [InlineData("每半年", "2027-01-01", "上半年 下半年")]
    [InlineData("每年", "2026-12-31", "")]
    [InlineData("每小时", "2026-12-31", "")]
    public void A_span_is_due_once_it_is_over(string frequency, string today, string spans) =>
        string.Join(' ', PlanPeriods.ListEndedSpans(frequency, 2026, DateOnly.Parse(today, System.Globalization.CultureInfo.InvariantCulture))).ShouldBe(spans);

    [Fact]
    public void A_year_has_365_days_and_52_weeks() =>
        (PlanPeriods.ListEndedSpans("每日", 2026, new(2027, 1, 1)).Count, PlanPeriods.ListEndedSpans("每周", 2026, new(2027, 1, 1)).Count).ShouldBe((365, 52));
}
