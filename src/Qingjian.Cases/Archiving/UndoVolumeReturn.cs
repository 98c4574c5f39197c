namespace Qingjian.Cases.Archiving;

/// <summary>撤销退回: the return was entered on the wrong volume, which is part of its hand-over again.</summary>
internal sealed class UndoVolumeReturn(MattersDb db) : EntityAction<CaseVolume, ReasonRequest>
{
    public override async Task<Refusal?> Execute(CaseVolume entity, ReasonRequest request, UnitOfWork work)
    {
        if (await db.Set<TransferredVolume>().FindAsync([entity.TransferId, entity.Id], work.Cancellation) is { } line)
            line.ReturnedFor = null;
        var transfer = await db.Set<ArchiveTransfer>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .SingleOrDefaultAsync(each => each.Id == entity.TransferId, work.Cancellation);
        entity.Obstacle = null;
        entity.State = transfer?.State switch
        {
            ArchiveTransferState.Open => VolumeState.Sent,
            ArchiveTransferState.Received => VolumeState.Received,
            _ => VolumeState.Packed,
        };
        return null;
    }
}
