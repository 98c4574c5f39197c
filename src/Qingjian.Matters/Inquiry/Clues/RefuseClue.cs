namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>不予立案.</summary>
internal sealed class RefuseClue : EntityAction<Clue, FilingDecision>
{
    public override Task<Refusal?> Execute(Clue entity, FilingDecision request, UnitOfWork work)
    {
        entity.FilingDone = work.Today;
        entity.NotifyEarlyDecision(found: false, work);
        work.AddHistory("线索不予立案");
        return Task.FromResult<Refusal?>(null);
    }
}
