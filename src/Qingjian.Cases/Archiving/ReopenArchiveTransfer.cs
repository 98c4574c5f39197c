namespace Qingjian.Cases.Archiving;

/// <summary>撤回签收登记: the receipt was the wrong one, and is entered anew.</summary>
internal sealed class ReopenArchiveTransfer(MattersDb db) : EntityAction<ArchiveTransfer, ReasonRequest>
{
    public override Task<Refusal?> Execute(ArchiveTransfer entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Receiver, entity.ReceivedOn, entity.ReceiptNumber, entity.FileIds) = (null, null, null, []);
        return entity.MoveVolumes(db, new(VolumeState.Sent, $"撤回{entity.Number}的签收登记"), work);
    }
}
