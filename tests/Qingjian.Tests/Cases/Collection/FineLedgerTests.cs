using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Collection;

/// <summary>Random books, each looked at on every day of a year and a half.</summary>
public sealed class FineLedgerTests
{
    private const int Days = 500;
    private static readonly DateOnly First = new(2026, 1, 5);

    [Fact]
    public void The_rows_of_the_ledger_say_on_any_day_what_a_day_by_day_count_says_and_add_up()
    {
        for (var seed = 0; seed < 60; seed++)
        {
            var random = new Random(seed);
            var (account, counted) = Play(random);
            var book = new FineBook([account], []);
            var rows = FineLedger.BuildStretches(new("c", false, "611002", null, "某公司", 1), book).ToList();
            // The expression that the store is asked with is compiled for each day, so only every fifth account is asked.
            for (var day = random.Next(25); seed % 5 == 0 && day < Days; day += 1 + random.Next(50))
            {
                var line = ReadFines.QueryLinesOn(rows.AsQueryable(), First.AddDays(day)).Single();
                (line.LateFee, line.Outstanding, line.Paid + line.ToRefund).ShouldBe(counted[day], $"seed {seed}, day {day}");
                line.NotYetDue.ShouldBe(account.BalanceOn(First.AddDays(day)).NotYetDue.Fen, $"seed {seed}, day {day}");
                line.Overdue.ShouldBeGreaterThanOrEqualTo(0);
                (line.Imposed + line.LateFee).ShouldBe(line.Paid + line.WrittenOff + line.Cancelled + line.Outstanding);
            }
            for (var day = 0; day < Days; day++)
            {
                var number = First.AddDays(day).DayNumber;
                var row = rows.Single(each => each.FromDay <= number && number < each.UntilDay);
                var fee = (row.Fee + (row.FeePerDay * (number - row.FromDay)) + 50) / 100;
                var open = row.Imposed + fee - row.Paid - row.WrittenOff - row.Cancelled;
                (fee, open, row.Paid + row.ToRefund).ShouldBe(counted[day], $"seed {seed}, day {day}");
                (open >= 0 && fee <= account.Dues.Sum(due => due.Amount.Fen) && (open == 0 || row.Unsettled)).ShouldBeTrue($"seed {seed}, day {day}");
            }
        }
    }

    [Fact]
    public void Only_instalments_whose_last_day_has_passed_are_arrears()
    {
        var account = new FineAccount("1号", First, [new(new(1000), First.AddDays(15)), new(new(2000), First.AddDays(60))], new(500), 3, [])
        {
            ConfiscatedBy = First.AddDays(20),
        };
        var rows = FineLedger.BuildStretches(new("c", false, "611002", null, "某公司", 1), new([account], [])).ToList();
        int[] days = [0, 15, 16, 21, 60, 61];
        days.Select(day => ReadFines.QueryLinesOn(rows.AsQueryable(), First.AddDays(day)).Single())
            .Select(line => (line.Overdue / 100, line.NotYetDue / 100))
            .ShouldBe([(0, 3500), (0, 3500), (1030, 2500), (1680, 2000), (2500, 2000), (4560, 0)]);
    }

    [Fact]
    public void Confiscated_gains_are_owed_and_bear_no_late_fee()
    {
        var account = new FineAccount("1号", First, [new(new(1000), First.AddDays(15))], new(5000), 3, []);
        account.UnpaidOn(First.AddDays(400)).ShouldBe(new Unpaid(new(1000), new(5000), new(1000)));
    }

    [Fact]
    public void A_late_fee_paid_for_days_of_a_review_is_to_be_given_back()
    {
        var account = new FineAccount("1号", First, [new(new(1000), First)], Money.Zero, 3, [new(First.AddDays(10), new(1000), new(300), "1", "银行", "")])
        {
            Appeals = [new(First.AddDays(5), DateOnly.MaxValue)],
        };
        account.BalanceOn(First.AddDays(20)).ShouldBe(new FineBalance(new(1000), 120, new(1120), Money.Zero, Money.Zero, new(180)));
    }

    // Simulates the days in whole hundredths of a fen, without the product's arithmetic; returns late fee, outstanding and received, in fen.
    private static (FineAccount Account, List<(long, long, long)> Counted) Play(Random random)
    {
        var dues = Enumerable.Range(0, random.Next(1, 5)).Select(at => (Fen: (long)random.Next(1, 20_000_000), Day: 15 + (at * 40) + random.Next(30))).ToList();
        var confiscated = random.Next(3) == 0 ? random.Next(1, 900_000) : 0L;
        var (appealFrom, appealUntil) = random.Next(2) == 0 ? (random.Next(60), 60 + random.Next(90)) : (Days, Days);
        int Sometimes() => random.Next(4) == 0 ? random.Next(100, 400) : int.MaxValue;
        var (feeOff, allOff, ended) = (Sometimes(), Sometimes(), Sometimes());
        var (left, fees) = (dues.Select(due => due.Fen).ToArray(), new long[dues.Count]);
        var (gains, feePaid, received) = (confiscated, 0L, 0L);
        var (payments, counted) = (new List<Payment>(), new List<(long, long, long)>());
        for (var day = 0; day < Days; day++)
        {
            for (var at = 0; at < dues.Count; at++)
                if (day > dues[at].Day && (day < appealFrom || day > appealUntil) && day <= Math.Min(feeOff, Math.Min(allOff, ended)))
                    fees[at] = Math.Min(dues[at].Fen * 100, fees[at] + (left[at] * 3));
            var fee = (fees.Sum() + 50) / 100;
            var over = day >= Math.Min(allOff, ended);
            if (!over && random.Next(45) == 0)
            {
                long Some(long max) => random.Next(4) == 0 ? max : random.NextInt64(max + 1);
                var (principal, late, taken) = (Some(left.Sum()), day >= feeOff ? 0 : Some(fee - feePaid), Some(gains));
                payments.Add(
                    new(First.AddDays(day), Money.FromFen(principal), Money.FromFen(late), $"{day}", "银行", "") { Confiscated = Money.FromFen(taken) }
                );
                (feePaid, gains, received) = (feePaid + late, gains - taken, received + principal + late + taken);
                for (var at = 0; at < left.Length; at++)
                    (left[at], principal) = (Math.Max(0, left[at] - principal), Math.Max(0, principal - left[at]));
            }
            counted.Add((fee, over ? 0 : left.Sum() + gains + (day >= feeOff ? 0 : fee - feePaid), received));
        }
        DateOnly? On(int day) => day == int.MaxValue ? null : First.AddDays(day);
        var account = new FineAccount(
            "1号",
            First,
            [.. dues.Select(due => new FineDue(Money.FromFen(due.Fen), On(due.Day)))],
            Money.FromFen(confiscated),
            3,
            payments
        )
        {
            Appeals = [new(First.AddDays(appealFrom), First.AddDays(appealUntil))],
            FeeWrittenOffOn = On(feeOff),
            WrittenOffOn = On(allOff),
            EndedOn = On(ended),
        };
        return (account, counted);
    }
}
