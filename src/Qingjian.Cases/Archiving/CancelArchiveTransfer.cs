namespace Qingjian.Cases.Archiving;

/// <summary>撤销移交: its volumes wait for another hand-over.</summary>
internal sealed class CancelArchiveTransfer(MattersDb db) : EntityAction<ArchiveTransfer, ReasonRequest>
{
    public override Task<Refusal?> Execute(ArchiveTransfer entity, ReasonRequest request, UnitOfWork work) =>
        entity.MoveVolumes(db, new(VolumeState.Packed, $"撤销移交 {entity.Number}"), work);
}
