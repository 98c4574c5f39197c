namespace Qingjian.Cases.Archiving;

/// <summary>撤销退回: the return was entered on the wrong volume, which is part of its hand-over again.</summary>
internal sealed class UndoVolumeReturn(MattersDb db) : ActOn<CaseVolume, Reasoned>
{
    public override async Task<Refusal?> Do(CaseVolume thing, Reasoned ask, Work work)
    {
        if (await db.Set<TransferredVolume>().FindAsync([thing.TransferId, thing.Id], work.Cancellation) is { } line)
            line.ReturnedFor = null;
        var transfer = await db.Set<ArchiveTransfer>().IgnoreQueryFilters().AsNoTracking().SingleOrDefaultAsync(each => each.Id == thing.TransferId, work.Cancellation);
        thing.Obstacle = null;
        thing.State = transfer?.State switch
        {
            ArchiveTransferState.Open => VolumeState.Sent,
            ArchiveTransferState.Received => VolumeState.Received,
            _ => VolumeState.Packed,
        };
        return null;
    }
}
