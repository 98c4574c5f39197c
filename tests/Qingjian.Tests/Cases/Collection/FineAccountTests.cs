using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Collection;

/// <summary>处罚法 arts 66, 67 and 72, worked by hand: instalments of 1,000 and 2,000 yuan due on days 15 and 30, and 500 yuan of gains due on day 20.</summary>
public sealed class FineAccountTests
{
    private static DateOnly Day(int number) => new DateOnly(2026, 1, 5).AddDays(number);

    private static Payment Pay(int day, decimal principal, decimal lateFee = 0, decimal gains = 0, string receipt = "A1") =>
        new(Day(day), new(principal), new(lateFee), receipt, "银行", "") { Confiscated = new(gains) };

    private static FineAccount Account(params Payment[] payments) =>
        new("1号", Day(0), [new(1000, Day(15)), new(2000, Day(30))], 500, 3, payments) { ConfiscatedBy = Day(20) };

    [Fact]
    public void Payments_settle_the_earlier_instalment_first_and_count_from_their_own_day()
    {
        var account = Account(Pay(32, 1500), Pay(17, 1100), Pay(10, 400));
        (Money, DateOnly?, Money)[] On(int day) => [.. account.PartsOn(Day(day)).Select(part => (part.Paid, part.PaidOn, part.Fee!.Fee))];
        On(16).ShouldBe([(400, null, 18), (0, null, 0)]);
        On(17).ShouldBe([(1000, Day(17), 36), (500, null, 0)]);
        On(40).ShouldBe([(1000, Day(17), 36), (2000, Day(32), 90)]);
        account.UnpaidOn(Day(17)).ShouldBe(new(1500, 500, 36));
        account.BalanceOn(Day(17)).ShouldBe(new FineBalance(3500, 36, 1500, 0, 0, 0) { NotYetDue = 2000 });
        new[] { 20, 21, 30, 31 }.Select(day => account.BalanceOn(Day(day)).NotYetDue).ShouldBe([2000, 1500, 1500, 0]);
        account.BalanceOn(Day(-1)).ShouldBe(FineBalance.None);
    }

    [Fact]
    public void The_amount_that_settles_an_instalment_leaves_out_the_fee_of_later_ones()
    {
        // On day 32 the first has run 17 days on 600 yuan, and the second 2 days on 2,000.
        Account(Pay(10, 400)).ListPayoffAmounts(Day(32)).ShouldBe([new(600, 0, 306), new(2600, 0, 426)]);
        Account(Pay(10, 1000)).ListPayoffAmounts(Day(32)).ShouldBe([new(2000, 0, 120)]);
    }

    [Fact]
    public void The_next_due_day_is_that_of_the_earliest_thing_unpaid_a_late_fee_included()
    {
        Account().NextDue(Day(5)).ShouldBe(Day(15));
        Account(Pay(10, 1000)).NextDue(Day(12)).ShouldBe(Day(20));
        Account(Pay(10, 1000, gains: 500)).NextDue(Day(12)).ShouldBe(Day(30));
        Account(Pay(16, 1000, gains: 500)).NextDue(Day(17)).ShouldBe(Day(15));
        Account(Pay(16, 1000, 30, 500)).NextDue(Day(17)).ShouldBe(Day(30));
        Account(Pay(10, 1000, gains: 500), Pay(31, 2000)).NextDue(Day(35)).ShouldBe(Day(30));
    }

    [Fact]
    public void An_agreement_stops_the_late_fee_on_its_day_and_waives_no_more_than_is_owed()
    {
        var agreed = Account() with { Waiver = new(Day(20), 100) };
        new[] { 19, 20, 25 }.Select(day => agreed.UnpaidOn(Day(day)).LateFee).ShouldBe([120, 50, 50]);
        agreed.BalanceOn(Day(25)).Outstanding.ShouldBe(3550);
        (agreed with { Waiver = new(Day(20), 999) }).BalanceOn(Day(25)).WrittenOff.ShouldBe(150);
    }

    [Fact]
    public void A_ruling_writes_off_the_fee_or_everything_from_its_day_on()
    {
        var account = Account(Pay(10, 400, gains: 100)) with { FeeWrittenOffOn = Day(20), WrittenOffOn = Day(25) };
        int[] days = [19, 20, 24, 25];
        days.Select(day => account.UnpaidOn(Day(day)).Total).ShouldBe([3072, 3000, 3000, 0]);
        days.Select(day => account.BalanceOn(Day(day)))
            .Select(balance => (balance.WrittenOff, balance.Outstanding, balance.NotYetDue))
            .ShouldBe([(0, 3072, 2400), (90, 3000, 2400), (90, 3000, 2000), (3090, 0, 0)]);
    }

    [Fact]
    public void A_changed_decision_cancels_what_lapses_with_its_fee_and_gives_back_what_was_paid_beyond_the_rest()
    {
        var account = Account(Pay(10, 400)) with { EndedOn = Day(20), Remains = 300 };
        account.BalanceOn(Day(19)).Cancelled.ShouldBe(0);
        account.BalanceOn(Day(20)).ShouldBe(new(3200, 90, 0, 0, 3290, 100));
        account.BalanceOn(Day(20)).Outstanding.ShouldBe(0);
    }

    [Fact]
    public void The_account_changes_on_the_day_after_each_last_day()
    {
        var account = Account(Pay(10, 400)) with { Appeals = [new(Day(3), Day(6)), new(Day(40), DateOnly.MaxValue)] };
        account.Events().ShouldBe(new[] { 0, 3, 7, 10, 16, 21, 31, 40 }.Select(Day), ignoreOrder: true);
        (account with { Confiscated = 0 }).Events().ShouldNotContain(Day(21));
    }

    // 400 yuan of the fine were paid on day 10, and today is day 17, with 36 yuan of late fee.
    [Theory]
    [InlineData(17, 2600, 36, 500, "B2", null)]
    [InlineData(0, 2600, 0, 0, "B2", null)]
    [InlineData(10, 2600, 0, 0, "B2", null)]
    [InlineData(17, 0, 0.01, 0, "B2", null)]
    [InlineData(-1, 1, 0, 0, "B2", "payment-day on")]
    [InlineData(18, 1, 0, 0, "B2", "payment-day on")]
    [InlineData(17, 0, 0, 0, "B2", "payment-amount principal")]
    [InlineData(17, 5, -1, 0, "B2", "payment-amount principal")]
    [InlineData(17, 0.001, 0, 0, "B2", "payment-amount principal")]
    [InlineData(17, 1, 0, 0, " ", "required receiptNo")]
    [InlineData(17, 1, 0, 0, "ａ1", "payment-twice receiptNo")]
    [InlineData(17, 2600.01, 0, 0, "B2", "payment-over principal")]
    [InlineData(5, 2600.01, 0, 0, "B2", "payment-over principal")]
    [InlineData(17, 0, 36.01, 0, "B2", "payment-over lateFee")]
    [InlineData(17, 0, 0, 500.01, "B2", "payment-over confiscated")]
    public void A_payment_is_at_most_what_was_owed_on_its_day_and_is_owed_still(int day, double fine, double fee, double gains, string receipt, string? refused)
    {
        var why = PaymentGuard.Validate(Account(Pay(10, 400)), Pay(day, fine.ToDecimal(), fee.ToDecimal(), gains.ToDecimal(), receipt), Day(17));
        (why is null ? null : $"{why.Code} {why.Fields!.Keys.Single()}").ShouldBe(refused);
    }

    [Fact]
    public void A_payment_is_described_by_the_parts_that_it_has() =>
        PaymentGuard.DescribePayment(Pay(1, 100, 30)).ShouldBe("罚款 100.00 元，加处罚款 30.00 元");
}
