using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Ordinary.Accounts;

/// <summary>The checks on every payment, whether typed or imported, for a case or an on-the-spot penalty.</summary>
internal static class PaymentGuard
{
    /// <summary>The most that a payment of a day can be: what was owed then, and has not been paid since.</summary>
    public static Unpaid MaxPayable(FineAccount account, DateOnly on)
    {
        var (left, later) = (account.UnpaidOn(on), account.Payments.Where(each => each.On > on).ToList());
        return new(
            left.Principal.ExcessOver(later.Sum(each => each.Principal)),
            left.Confiscated.ExcessOver(later.Sum(each => each.Confiscated)),
            left.LateFee.ExcessOver(later.Sum(each => each.LateFee))
        );
    }

    public static readonly Rule<(FineAccount Account, Payment Payment, DateOnly Today)>[] Rules =
    [
        new(
            "payment-day",
            "缴款日期在收到决定书之后，不晚于今天",
            "",
            it => it.Payment.On < it.Account.From || it.Payment.On > it.Today,
            "缴款日期不得早于收到决定书之日，不得晚于今天。"
        )
        {
            Field = "on",
        },
        new(
            "payment-amount",
            "缴款数额大于零",
            "",
            it => Amounts(it.Payment).Any(amount => amount < Money.Zero) || Amounts(it.Payment).All(amount => amount == Money.Zero),
            "缴款数额须大于零。"
        )
        {
            Field = "principal",
        },
        new("payment-amount", "缴款数额精确到分", "", it => Amounts(it.Payment).Any(amount => !amount.IsWholeFen), "缴款数额以元为单位，最多两位小数。")
        {
            Field = "principal",
        },
        new("required", "有票据号", "", it => string.IsNullOrWhiteSpace(it.Payment.ReceiptNo), "请填写票据号。") { Field = "receiptNo" },
        new("payment-twice", "同一张票据只登记一次", "", it =>
            it.Account.Payments.FirstOrDefault(each => UserInput.NameKey(each.ReceiptNo) == UserInput.NameKey(it.Payment.ReceiptNo)) is { } duplicate
                ? $"该票据已经登记（{BeijingTime.InChinese(duplicate.On)}，{duplicate.Sum()} 元），请核对票据号。"
                : null
        )
        {
            Field = "receiptNo",
        },
        new("payment-over", "不超过尚欠的罚款、没收款和加处罚款", "", it => CheckOverpayment(it.Payment, MaxPayable(it.Account, it.Payment.On))),
    ];

    /// <summary>Returns a refusal if the account cannot accept the payment, otherwise null.</summary>
    public static Refusal? Validate(FineAccount account, Payment payment, DateOnly today) => Rules.FindFirstRefusal((account, payment, today));

    private static Money[] Amounts(Payment payment) => [payment.Principal, payment.Confiscated, payment.LateFee];

    private static Refusal? CheckOverpayment(Payment payment, Unpaid payable)
    {
        return payment.Principal > payable.Principal ? RefuseExcess("principal", "罚款", payable.Principal)
            : payment.Confiscated > payable.Confiscated ? RefuseExcess("confiscated", "没收款", payable.Confiscated)
            : payment.LateFee > payable.LateFee ? RefuseExcess("lateFee", "加处罚款", payable.LateFee)
            : null;

        static Refusal RefuseExcess(string field, string word, Money owed) => Refusal.OfField("payment-over", field, $"超过尚欠{word} {owed} 元，请核对。");
    }

    /// <summary>For example 罚款 1,000.00 元，加处罚款 30.00 元.</summary>
    public static string DescribePayment(Payment payment) =>
        string.Join(
            '，',
            new (string Word, Money Amount)[] { ("罚款", payment.Principal), ("没收违法所得", payment.Confiscated), ("加处罚款", payment.LateFee) }
                .Where(each => each.Amount > Money.Zero)
                .Select(each => $"{each.Word} {each.Amount} 元")
        );
}
