namespace Qingjian.Cases.Archiving;

/// <summary>登记退回: the archive sends one volume back, before or after its receipt. The others of the hand-over stay.</summary>
internal sealed class ReturnVolume(MattersDb db) : EntityAction<CaseVolume, ReasonRequest>
{
    public override async Task<Refusal?> Execute(CaseVolume entity, ReasonRequest request, UnitOfWork work)
    {
        if (await db.Set<TransferredVolume>().FindAsync([entity.TransferId, entity.Id], work.Cancellation) is { } line)
            line.ReturnedFor = request.Reason.Trim();
        (entity.Obstacle, entity.ActedAt) = (request.Reason.Trim(), work.Now);
        return null;
    }
}
