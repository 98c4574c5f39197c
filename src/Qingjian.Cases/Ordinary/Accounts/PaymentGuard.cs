namespace Qingjian.Cases.Ordinary.Accounts;

/// <summary>What every payment is held against, typed or imported, on a case or on the spot.</summary>
internal static class PaymentGuard
{
    /// <summary>The most that a payment of a day can be: what was owed then, and has not been paid since.</summary>
    public static Unpaid Room(FineAccount account, DateOnly on)
    {
        var (left, later) = (account.Left(on), account.Payments.Where(each => each.On > on).ToList());
        return new(
            left.Principal.Beyond(later.Sum(each => each.Principal)),
            left.Confiscated.Beyond(later.Sum(each => each.Confiscated)),
            left.LateFee.Beyond(later.Sum(each => each.LateFee))
        );
    }

    /// <summary>Why the account cannot take it, or null.</summary>
    public static Refusal? Fault(FineAccount account, Payment payment, DateOnly today)
    {
        if (payment.On < account.From || payment.On > today)
            return Refusal.OfField("payment-day", "on", "缴款日期应在收到决定书之后、今天之前。");
        Money[] amounts = [payment.Principal, payment.Confiscated, payment.LateFee];
        if (amounts.Any(amount => amount < Money.Zero) || amounts.All(amount => amount == Money.Zero))
            return Refusal.OfField("payment-amount", "principal", "缴款数额须大于零。");
        if (amounts.Any(amount => !amount.IsWholeFen))
            return Refusal.OfField("payment-amount", "principal", "缴款数额以元为单位，最多两位小数。");
        if (CaseGuards.Blank(payment.ReceiptNo, "receiptNo", "票据号") is { } blank)
            return blank;
        if (account.Payments.FirstOrDefault(each => Typed.NameKey(each.ReceiptNo) == Typed.NameKey(payment.ReceiptNo)) is { } same)
            return Refusal.OfField("payment-twice", "receiptNo", $"这张票据已经登记（{BeijingTime.InChinese(same.On)}，{same.Sum()} 元），请核对票据号。");
        var room = Room(account, payment.On);
        return payment.Principal > room.Principal ? Over("principal", "罚款", room.Principal)
            : payment.Confiscated > room.Confiscated ? Over("confiscated", "没收款", room.Confiscated)
            : payment.LateFee > room.LateFee ? Over("lateFee", "加处罚款", room.LateFee)
            : null;

        static Refusal Over(string field, string word, Money owed) => Refusal.OfField("payment-over", field, $"超过尚欠{word} {owed} 元，请核对。");
    }

    /// <summary>For example 罚款 1,000.00 元，加处罚款 30.00 元.</summary>
    public static string Said(Payment payment) =>
        string.Join(
            '，',
            new (string Word, Money Amount)[] { ("罚款", payment.Principal), ("没收违法所得", payment.Confiscated), ("加处罚款", payment.LateFee) }
                .Where(each => each.Amount > Money.Zero)
                .Select(each => $"{each.Word} {each.Amount} 元")
        );
}
