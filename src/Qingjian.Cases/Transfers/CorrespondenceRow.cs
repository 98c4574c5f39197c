namespace Qingjian.Cases.Transfers;

/// <summary>What list and page show of every correspondence.</summary>
internal abstract class CorrespondenceRow(Correspondence procedure)
{
    public string Id { get; } = procedure.Id;
    public long Version { get; } = procedure.Version;
    public string CaseId { get; } = procedure.CaseId;
    public string CaseNumber { get; } = procedure.CaseNumber;
    public string PartyName { get; } = procedure.PartyName;
    public string Division { get; } = procedure.Division;
    public DateTimeOffset BegunAt { get; } = procedure.BegunAt;
    public IReadOnlyList<TransferReply> Replies { get; } = procedure.Replies;
}

/// <summary>What list and page show of every transfer.</summary>
internal abstract class TransferRow(Transfer procedure) : CorrespondenceRow(procedure)
{
    public string Number { get; } = procedure.Number;
    public string Recipient { get; } = procedure.Recipient;
    public DateTimeOffset? DeliveredAt { get; } = procedure.DeliveredAt;
}
