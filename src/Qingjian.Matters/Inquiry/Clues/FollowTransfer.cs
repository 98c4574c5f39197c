namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>登记签收: the other authority has the clue.</summary>
internal sealed class ReceiptOfClue : EntityAction<Clue, ReceiptOfClue.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("签收日期", NotFuture = true, Code = "transfer-day")] DateOnly On,
        [FormField("签收人或回执文号", MaxLength = 100)] string By
    ) : IRequest;

    private static readonly Rule<Clue>[] Rules =
    [
        new("transfer-received", "尚未登记签收", "", it => it.TransferReceivedOn is null ? null : $"{it.TransferredTo}已经签收。"),
    ];

    public static readonly Rule<(Clue Clue, DateOnly? On)> AfterTransfer = new("transfer-day", "签收不早于移送", "", it =>
        it.On < it.Clue.FilingDone ? "签收日期不得早于移送日期，不得晚于今天。" : null
    )
    {
        Field = "on",
    };

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        if (AfterTransfer.CheckNow((entity, request.On)) is { } why)
            return Task.FromResult<Refusal?>(why);
        entity.TransferReceivedOn = request.On;
        work.AddHistory($"{entity.TransferredTo}签收：{request.By.Trim()}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>登记对方办理结果.</summary>
internal sealed class OutcomeOfClue : EntityAction<Clue, OutcomeOfClue.Request>
{
    internal sealed record Request(long Version, [FormField<Clue>("办理结果", Property = nameof(Clue.TransferOutcome))] string Outcome) : IRequest;

    private static readonly Rule<Clue>[] Rules = [new("transfer-ended", "尚未登记办理结果", "", it => it.TransferOutcome is not null, "办理结果已经登记。")];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        entity.TransferOutcome = request.Outcome.Trim();
        entity.TransferReceivedOn ??= work.Today;
        work.WithReason(entity.TransferOutcome).AddHistory($"{entity.TransferredTo}反馈办理结果");
        return Task.FromResult<Refusal?>(null);
    }
}
