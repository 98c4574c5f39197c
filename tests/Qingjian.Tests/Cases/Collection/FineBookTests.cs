using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Collection;

/// <summary>A fine of 1,000 yuan is paid on day 5 and revoked on day 10. 400 yuan go back on day 12, and a new decision imposes 700 on day 20.</summary>
public sealed class FineBookTests
{
    private static DateOnly Day(int number) => new DateOnly(2026, 1, 5).AddDays(number);

    [Theory]
    [InlineData(9, 1000, 0, 0)]
    [InlineData(11, 1000, 1000, 0)]
    [InlineData(12, 1000, 600, 0)]
    [InlineData(20, 1700, 600, 700)]
    [InlineData(37, 1700, 600, 742)]
    public void The_decisions_of_a_case_add_up_and_a_refund_counts_from_its_day(int day, int imposed, int toRefund, int outstanding)
    {
        var revoked = new FineAccount("1号", Day(0), [new(1000, Day(15))], 0, 3, [new(Day(5), 1000, 0, "A1", "银行", "")]) { EndedOn = Day(10) };
        var book = new FineBook([revoked, new("2号", Day(20), [new(700, Day(35))], 0, 3, [])], [new(Day(12), 400, "T1", "")]);
        var balance = book.BalanceOn(Day(day));
        (balance.Imposed, balance.ToRefund, balance.Outstanding).ShouldBe((new Money(imposed), new Money(toRefund), new Money(outstanding)));
    }
}
