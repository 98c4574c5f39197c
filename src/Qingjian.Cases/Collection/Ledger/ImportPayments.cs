using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Cases.Collection.Ledger;

/// <summary>缴款明细 as banks and finance offices send it, with one row per payment. A row is booked only if exactly one decision matches it.</summary>
internal sealed partial class ImportPayments(MattersDb db, IEnumerable<IPayable> kinds, Receipts receipts) : IImportKind
{
    private const string Day = "缴款日期",
        Amount = "缴款金额（元）",
        Receipt = "票据号",
        Number = "决定书文号",
        Payer = "缴款人",
        Remark = "摘要",
        Fee = "其中加处罚款（元）",
        Channel = "缴款方式",
        Side = "借贷标志",
        BookedPrefix = "这张票据已经记入";

    [GeneratedRegex("^([借支付出]|D(R|EBIT)?$)", RegexOptions.IgnoreCase)]
    private static partial Regex DebitPattern { get; }

    [GeneratedRegex("^(贷[方记]?|收[入款方]?|入账?|进账?|[转汇存]入|来账|[+]|C(R|REDIT)?)?$", RegexOptions.IgnoreCase)]
    private static partial Regex CreditPattern { get; }

    [GeneratedRegex("^[退冲]|退[款库付回还票汇费]|冲[正销账回]|红[冲字]|抹账|作废")]
    private static partial Regex ReversalPattern { get; }

    public string Key => "payments";
    public string Name => "罚没款缴款明细";
    public Permission Duty => Permission.ExecuteDecisions;
    public int Order => 85;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Day, "银行收款的日期。", Required: true, Example: "2026-11-09", Width: 12)
            {
                Also = ["缴费日期", "缴款时间", "缴费时间", "交易日期", "交易时间", "入账日期", "收款日期", "记账日期", "开票日期", "日期"],
            },
            new(Amount, "该笔的总额。", Required: true, Example: "130000", Width: 14)
            {
                Also = ["缴款金额", "缴费金额", "交易金额", "实缴金额", "收款金额", "贷方发生额", "贷方金额", "收入金额", "金额"],
            },
            new(Receipt, "票据或银行流水的号码；登记过的不再登记。", Required: true, Example: "0012345678", Width: 22)
            {
                Also = ["票据号码", "电子票据号码", "缴款书号", "缴款识别码", "缴款码", "交易流水号", "流水号", "凭证号"],
            },
            new(Number, "括号写法不限；不填时先从摘要中查找，再按缴款人和金额匹配。", Example: "演环罚〔2026〕1号", Width: 24)
            {
                Also = ["处罚决定书文号", "决定书编号", "处罚决定书号", "文号"],
            },
            new(Payer, "当事人的全称；如由他人代缴，请留空。", Width: 32)
            {
                Also = ["缴款单位", "缴费人", "付款人", "付款方", "对方户名", "当事人", "单位名称"],
            },
            new(Remark, "银行的附言。", Width: 30) { Also = ["附言", "用途", "备注"] },
            new(Fee, "不填时依次抵罚款、没收款和加处罚款；金额正好是分期款连同其加处罚款的，分别记入。", Width: 16)
            {
                Also = ["其中加处罚款", "加处罚款", "滞纳金"],
            },
            new(Channel, "不填默认为银行。", Width: 12) { Also = ["缴费方式", "支付方式", "缴款渠道"] },
            new(Side, "如银行明细中有该列，请保留：支出不登记。", Width: 10) { Also = ["借贷方向", "借贷", "借/贷", "收支方向", "收支", "收/支", "收付标志"] },
        ]);

    public Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var today = db.Today;
        var (placeByReceipt, match) = (new Dictionary<string, string>(), new PaymentMatch(db, kinds, ct));
        return Task.FromResult<CheckRow>(async row =>
        {
            var cells = new Cells(columns, row);
            var (on, amount, fee, receipt) = (cells.Day(Day), Money.Of(cells.Number(Amount)), Money.Of(cells.Number(Fee)), cells.Text(Receipt));
            if (on is null || on > today)
                cells.AddFault(Day, on is null ? "请填写缴款日期。" : "缴款日期不能晚于今天。");
            if (amount is not { Yuan: > 0, IsWholeFen: true })
                cells.AddFault(Amount, amount is null ? "请填写缴款金额。" : "金额须大于零，最多两位小数；退款和冲正不在此处登记。");
            if (DebitPattern.IsMatch(cells.Text(Side)) || ReversalPattern.IsMatch(cells.Text(Remark)))
                cells.AddFault("", "该笔是支出、退款或冲正，不在此处登记。如退还罚款，请在案件中登记退款。");
            else if (!CreditPattern.IsMatch(UserInput.NameKey(cells.Text(Side))))
                cells.AddFault(Side, $"无法判断“{cells.Text(Side)}”是收入还是支出。确是收到的款项，请改填“贷”或“收入”。");
            if (fee < Money.Zero || fee > amount)
                cells.AddFault(Fee, "加处罚款应在零和缴款金额之间。");
            if (await CheckReceipt(receipt, placeByReceipt, ct) is { } receiptError)
            {
                if (receiptError.StartsWith(BookedPrefix, StringComparison.Ordinal))
                    cells.MarkKnown(Receipt, receiptError);
                else
                    cells.AddFault(Receipt, receiptError);
            }
            if (!cells.IsGood)
                return CloseFaultyRow(cells);
            var (number, payer) = (cells.Text(Number), cells.Text(Payer));
            if (!(await match.Find(number, cells.Text(Remark), payer, on!.Value, amount!.Value)).Try(out var found, out var why))
            {
                cells.AddFault(why.Code == "payer" ? Payer : Number, why.Message);
                return CloseFaultyRow(cells);
            }
            var unpaid = PaymentGuard.MaxPayable(found.Account, on.Value);
            fee ??= InferLateFee(amount.Value, unpaid, found.Account.ListPayoffAmounts(on.Value));
            var payment = SplitPayment(
                unpaid,
                amount.Value,
                fee.Value,
                new(on.Value, Money.Zero, Money.Zero, receipt, PaymentChannels.NameBankChannel(cells.Optional(Channel)), db.Caller.Name)
            );
            if (on >= found.Account.From && amount > unpaid.Total)
                cells.AddFault(
                    Amount,
                    $"{found.Account.Number}当日尚欠 {unpaid.Total} 元，该笔多出 {amount.Value - unpaid.Total} 元。请核对；确系多缴的按尚欠数登记，多缴部分另行退还。"
                );
            else if (PaymentGuard.Validate(found.Account, payment, today) is { } refusal)
                cells.AddFault(refusal.Code == "payment-day" ? Day : Amount, $"{found.Account.Number}：{refusal.Message}");
            if (!cells.IsGood)
                return CloseFaultyRow(cells);
            placeByReceipt[FineReceipt.KeyOf(receipt)] = row.DescribePlace();
            match.Count(found, payment);
            cells.ReportStored(
                Number,
                found.Account.Number,
                !found.ByNumber ? "按缴款人和金额匹配，请核对。"
                    : number.Length == 0 ? "取自摘要。"
                    : null
            );
            cells.ReportFilled(Channel, "银行");
            if (fee > Money.Zero)
                cells.ReportFilled(Fee, $"{fee}", "未填写，按尚欠的数额计算。");
            cells.Note("", $"{(found.ByNumber ? "" : "按缴款人和金额")}记入{found.Account.Number}（{found.Party}）：{PaymentGuard.DescribePayment(payment)}。");
            return cells.ToCheckedRow(new Dictionary<string, string>(), () => BookPayment(found, payment, ct));
        });

        static CheckedRow CloseFaultyRow(Cells cells) => cells.ToCheckedRow(new Dictionary<string, string>(), () => Task.FromResult<AuditRecord?>(null));
    }

    // The late fee is paid last, unless the amount exactly equals some instalments with their late fee and has no other interpretation.
    private static Money InferLateFee(Money amount, Unpaid unpaid, IReadOnlyList<Unpaid> dues) =>
        amount == unpaid.Principal + unpaid.Confiscated || dues.Any(due => amount == due.Principal)
            ? Money.Zero
            : dues.FirstOrDefault(due => amount == due.Total)?.LateFee ?? amount.ExcessOver(unpaid.Principal + unpaid.Confiscated);

    private static Payment SplitPayment(Unpaid unpaid, Money amount, Money lateFee, Payment payment)
    {
        var confiscated = (amount - lateFee - unpaid.Principal).ClampTo(unpaid.Confiscated);
        return payment with { Principal = amount - lateFee - confiscated, Confiscated = confiscated, LateFee = lateFee };
    }

    private async Task<string?> CheckReceipt(string receipt, Dictionary<string, string> placeByReceipt, CancellationToken ct)
    {
        var key = FineReceipt.KeyOf(receipt);
        return key.Length is 0 or > 60 ? "请填写票据号，不超过60个字。"
            : placeByReceipt.TryGetValue(key, out var place) ? $"与{place}是同一张票据。"
            : await receipts.FindBookedDecision(key, exceptId: null, ct) is { } decision ? $"{BookedPrefix}{decision}。"
            : null;
    }

    // Each payment is an action on its own case. A part of the import that is retried row by row finds its earlier rows already booked.
    private async Task<AuditRecord?> BookPayment(PaymentMatch.MatchedDecision found, Payment payment, CancellationToken ct)
    {
        var key = FineReceipt.KeyOf(payment.ReceiptNo);
        if (await db.Set<FineReceipt>().AnyAsync(each => each.AccountId == found.Id && each.ReceiptKey == key, ct))
            return null;
        var why = await found.Kind.Pay(found.Id, payment, ct);
        await db.DiscardChanges();
        return why is null ? null : throw new DbUpdateConcurrencyException(why.Message);
    }
}
