using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Corrections;

/// <summary>Corrects a payment under the decision in force, or withdraws one that was entered twice or on the wrong case.</summary>
internal static class CorrectPayment
{
    public static IEnumerable<CorrectedPart> ListParts(Case caseFile)
    {
        // An amount that a changed decision carried over is not a separate payment.
        foreach (var (at, payment) in (caseFile.Execution?.Payments ?? []).Index().Where(each => each.Item.Channel != "抵缴"))
        {
            var (key, groupTitle) = (PartKeyOf(caseFile, at), $"缴款（{BeijingTime.InChinese(payment.On)}，{payment.Sum()} 元，票据{payment.ReceiptNo}）");
            yield return new($"{key}on", groupTitle, "缴款日期", payment.On);
            yield return new($"{key}principal", groupTitle, "罚款（元）", payment.Principal);
            yield return new($"{key}lateFee", groupTitle, "加处罚款（元）", payment.LateFee);
            if (caseFile.Decision?.Penalty.Confiscated is not null)
                yield return new($"{key}confiscated", groupTitle, "没收款（元）", payment.Confiscated);
            yield return new($"{key}receiptNo", groupTitle, "票据号", payment.ReceiptNo) { MaxLength = 60 };
            yield return new($"{key}channel", groupTitle, "缴款方式", payment.Channel) { MaxLength = 60 };
            yield return new($"{key}withdrawn", groupTitle, "撤回该笔缴款", Value: false);
        }
    }

    public static async Task<Refusal?> Correct<T>(CorrectionContext<T> correction, CaseWork work, Debts debts)
        where T : class, IStateful
    {
        var caseFile = work.Case;
        var all = (caseFile.Execution?.Payments ?? [])
            .Select((was, at) => (Was: was, Now: ReadEnteredPayment(correction, PartKeyOf(caseFile, at), was)))
            .ToList();
        var changed = all.FindAll(each => each.Now != each.Was);
        if (changed.Count > 0)
            caseFile.Execution = caseFile.Execution! with { Payments = [.. all.Select(each => each.Now).OfType<Payment>()] };
        if (await debts.LoadAccount(caseFile, work.Cancellation) is not { } account)
            return null;
        if (account.Payments.FirstOrDefault(each => each.On < account.From) is { } early)
            return Refusal.Of("payment-day", $"{BeijingTime.InChinese(early.On)}的缴款早于收到决定书的日期。请核对；如两个日期均有误，请一并更正。");
        foreach (var (was, now) in changed)
        {
            if (now is null)
            {
                correction.NoteConsequence($"票据{was.ReceiptNo}", "不再计入本案，也不产生退款；如属于其他案件，请在相应案件中登记");
                continue;
            }
            // A late fee that was really paid is kept even if the corrected day incurs less. The excess then has to be refunded.
            var paymentToCheck = now.LateFee == was.LateFee && now.Sum() > now.LateFee ? now with { LateFee = Money.Zero } : now;
            if (
                PaymentGuard.Validate(
                    account with
                    {
                        Payments = [.. account.Payments.Where(each => !ReferenceEquals(each, now))],
                    },
                    paymentToCheck,
                    work.Today
                ) is
                { } why
            )
                return why;
            var others = caseFile.Execution! with { Payments = [.. account.Payments.Where(each => !ReferenceEquals(each, now))] };
            var needsChannelCheck = now.Channel != was.Channel || (now.Sum() > was.Sum() && others.Marks.Count > 0);
            if (needsChannelCheck && PaymentChannels.Rules.FindFirstRefusal((others, now)) is { } wrongChannel)
                return wrongChannel;
            if (
                now.ReceiptNo != was.ReceiptNo
                && await correction.Get<IReceipts>().Claim(now.ReceiptNo, caseFile.Id, "receiptNo", work.Cancellation) is { } refusal
            )
                return refusal;
        }
        return null;
    }

    // The index is a stable key, because payments are only appended until another decision replaces them.
    private static string PartKeyOf(Case caseFile, int at) => $"payment.{caseFile.Decision?.PaperId}.{at}.";

    private static Payment? ReadEnteredPayment<T>(CorrectionContext<T> correction, string key, Payment was)
        where T : class, IStateful =>
        correction.Part($"{key}withdrawn", false)
            ? null
            : was with
            {
                On = correction.Part($"{key}on", was.On),
                Principal = correction.Part($"{key}principal", was.Principal),
                LateFee = correction.Part($"{key}lateFee", was.LateFee),
                Confiscated = correction.Part($"{key}confiscated", was.Confiscated),
                ReceiptNo = correction.Part($"{key}receiptNo", was.ReceiptNo),
                Channel = correction.Part($"{key}channel", was.Channel),
            };
}
