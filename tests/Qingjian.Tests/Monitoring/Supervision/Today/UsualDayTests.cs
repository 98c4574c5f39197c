using Qingjian.Monitoring.Supervision.Today;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.Today;

/// <summary>What is usual on a weekday.</summary>
public sealed class UsualDayTests
{
    private static decimal[] Day(decimal each) => [.. Enumerable.Range(1, UsualDay.Hours).Select(hour => hour * each)];

    [Fact]
    public void The_highest_and_the_lowest_day_are_left_out_as_soon_as_there_are_four()
    {
        var (low, high) = UsualDay.CalculateRange([Day(1), Day(2), Day(3), Day(100)]);
        (low[0], high[0], low[^1], high[^1]).ShouldBe((2, 3, 48, 72));
        (low, high) = UsualDay.CalculateRange([Day(1), Day(100)]);
        (low[0], high[0]).ShouldBe((1, 100));
        UsualDay.CalculateRange([]).Low.ShouldBeEmpty();
    }

    [Fact]
    public void An_outlet_is_online_in_an_hour_when_something_came_of_what_was_due()
    {
        var (whole, gap, stopped) = (new string('.', 24), "xx" + new string('.', 22), new string('s', 24));
        UsualDay.CalculateArrivalRates([$"a21002={whole}", $"a21002={gap};a34013={gap}", $"a21002={stopped}"]).Take(3).ShouldBe([50, 50, 100]);
    }
}
