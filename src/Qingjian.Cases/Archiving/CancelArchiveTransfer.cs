namespace Qingjian.Cases.Archiving;

/// <summary>撤销移交: its volumes wait for another hand-over.</summary>
internal sealed class CancelArchiveTransfer(MattersDb db) : ActOn<ArchiveTransfer, Reasoned>
{
    public override Task<Refusal?> Do(ArchiveTransfer thing, Reasoned ask, Work work) =>
        thing.Move(db, new(VolumeState.Packed, $"撤销移交 {thing.Number}"), work);
}
