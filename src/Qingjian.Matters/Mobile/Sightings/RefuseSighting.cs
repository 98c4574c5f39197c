namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>不予批准: the signed text stays in its notebook and enters no file. What was seen becomes a clue, with all its photos.</summary>
internal sealed class RefuseSighting(KeepAsClue keeping) : EntityAction<Sighting, ReasonRequest>
{
    public override Task<Refusal?> Guard(Sighting entity, UnitOfWork work) => Task.FromResult(entity.CheckMayDecide(work.Caller));

    public override Task<Refusal?> Execute(Sighting entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.DecidedAt, entity.RefusedFor) = (work.Now, request.Reason.Trim());
        work.AddHistory("不予批准：笔录留存不入卷，所见登记为线索").Publish(new SightingDecided(entity.NotebookId));
        return keeping.Execute(entity, request, work);
    }
}
