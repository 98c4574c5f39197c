namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>A clue that is withdrawn as entered by mistake ends without a review, and its filing clock stops.</summary>
internal sealed class WithdrawClue : EntityAction<Clue, EmptyRequest>
{
    public override Task<Refusal?> Execute(Clue entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.FilingDone, entity.TaskId) = (work.Today, null);
        work.AddHistory("终止核查，不再计算立案期限");
        return Task.FromResult<Refusal?>(null);
    }
}
