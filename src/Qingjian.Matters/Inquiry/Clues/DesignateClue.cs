namespace Qingjian.Matters.Inquiry.Clues;

internal enum Designation
{
    [Label("登记线索的单位")]
    Ours,

    [Label("对方单位")]
    Theirs,
}

/// <summary>指定管辖: recorded by the arbiter, or according to the arbiter's letter. The clue returns to this bureau or goes to the other body.</summary>
internal sealed class DesignateClue(TransferClue transfer) : EntityAction<Clue, DesignateClue.Request>
{
    internal sealed record Request(long Version, [FormField("管辖单位")] Designation To, [FormField("理由或指定管辖的文号", MaxLength = 2000)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<bool> IsOffered(Clue entity, UnitOfWork work) => Task.FromResult(entity.Dispute is { Outcome: null });

    private static readonly Rule<(Clue Clue, UnitOfWork Work)>[] Rules =
    [
        new("dispute-none", "有等待指定的管辖争议", "", it => it.Clue.Dispute is not { Outcome: null }, "没有等待指定的管辖争议。"),
        new("dispute-party", "由报请的机关指定", "", it =>
            it.Clue.Dispute!.ArbiterDivision?.StartsWith(it.Work.Caller.Division, StringComparison.Ordinal) == false
                ? $"由{it.Clue.Dispute.Arbiter}指定，请等待其决定。"
                : null
        ),
        ClueRules.NotInCase.For<(Clue Clue, UnitOfWork Work)>(it => it.Clue),
    ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(Clue entity, Request request, UnitOfWork work)
    {
        var dispute = entity.Dispute!;
        entity.Dispute = dispute with { Outcome = request.To == Designation.Theirs ? dispute.With : "登记线索的单位" };
        if (request.To == Designation.Theirs && entity.State != ClueState.Transferred)
        {
            await transfer.HandOver(entity, dispute.With, request.Reason, work);
            entity.State = ClueState.Transferred;
        }
        else if (request.To == Designation.Ours && entity.State == ClueState.Transferred)
        {
            (entity.TransferredTo, entity.TransferReceiptBy, entity.TransferOutcomeBy, entity.TransferReceivedOn, entity.TransferOutcome) = (
                null,
                null,
                null,
                null,
                null
            );
            (entity.FilingDone, entity.State) = (null, ClueState.Registered);
        }
        work.AddHistory($"{dispute.Arbiter}指定由{entity.Dispute.Outcome}管辖");
        return null;
    }
}
