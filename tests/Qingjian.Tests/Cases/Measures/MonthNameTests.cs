using Qingjian.Cases.Measures.Counts;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Measures;

public sealed class MonthNameTests
{
    [Theory]
    [InlineData(9, 1, 30, "2026年9月")]
    [InlineData(9, 10, 30, "2026年9月（10日至30日）")]
    [InlineData(9, 1, 15, "2026年9月（1日至15日）")]
    [InlineData(9, 8, 8, "2026年9月（8日）")]
    [InlineData(11, 1, 30, "2026年11月（1日至18日）")]
    public void A_part_of_a_month_is_not_named_as_the_whole(int month, int from, int to, string name) =>
        CountMeasures.FormatMonth(new(2026, month, from), new(2026, month, to), today: new(2026, 11, 18)).ShouldBe(name);
}
