namespace Qingjian.Cases.Archiving;

/// <summary>登记退回: the archive sends one volume back, before or after its receipt. The others of the hand-over stay.</summary>
internal sealed class ReturnVolume(MattersDb db) : ActOn<CaseVolume, Reasoned>
{
    public override async Task<Refusal?> Do(CaseVolume entity, Reasoned ask, Work work)
    {
        if (await db.Set<TransferredVolume>().FindAsync([entity.TransferId, entity.Id], work.Cancellation) is { } line)
            line.ReturnedFor = ask.Reason.Trim();
        (entity.Obstacle, entity.ActedAt) = (ask.Reason.Trim(), work.Now);
        return null;
    }
}
