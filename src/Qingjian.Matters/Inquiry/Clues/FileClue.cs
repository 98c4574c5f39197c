namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The head's decision on filing, which ends the clue and stops its clock.</summary>
/// <param name="Reason">The head's opinion.</param>
internal sealed record FilingDecision(string Reason) : IHasReason;

/// <summary>立案: the clue is a case from now on.</summary>
internal sealed class FileClue : EntityAction<Clue, FilingDecision>
{
    public override Task<Refusal?> Execute(Clue entity, FilingDecision request, UnitOfWork work)
    {
        entity.FilingDone = work.Today;
        entity.NotifyEarlyDecision(found: true, work);
        work.AddHistory("线索立案").NotifySender(entity, "已立案");
        return Task.FromResult<Refusal?>(null);
    }
}
