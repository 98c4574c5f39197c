namespace Qingjian.Cases.Archiving;

/// <summary>撤回签收登记: the receipt was the wrong one, and is entered anew.</summary>
internal sealed class ReopenArchiveTransfer(MattersDb db) : ActOn<ArchiveTransfer, Reasoned>
{
    public override Task<Refusal?> Do(ArchiveTransfer thing, Reasoned ask, Work work)
    {
        (thing.Receiver, thing.ReceivedOn, thing.ReceiptNumber, thing.FileIds) = (null, null, null, []);
        return thing.Move(db, new(VolumeState.Sent, $"撤回{thing.Number}的签收登记"), work);
    }
}
