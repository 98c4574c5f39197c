namespace Qingjian.Cases.Transfers.Demands;

internal static class ListDemands
{
    internal sealed class Row(TransferDemand track) : CorrespondenceRow(track)
    {
        public DemandState State { get; } = track.State;
        public string Number { get; } = track.Number;
        public string Procuratorate { get; } = track.Procuratorate;
        public string Sender { get; } = track.Sender;
        public DateTimeOffset? DueAt { get; } = track.DueAt;
        public string? TransferId { get; } = track.TransferId;
    }

    public static readonly ListDefinition<TransferDemand, Row> Definition = new("检察意见", Permission.ReadTransfers, track => track.BegunAt, track => new Row(track))
    {
        Numbers = [each => each.Number, each => each.CaseNumber],
        ["partyName"] = new("当事人", 31),
        ["state"] = new("状态"),
        ["procuratorate"] = new("人民检察院", 23),
        ["number"] = new("检察意见书文号", 27),
        ["dueAt"] = new("移送期限") { IsRunning = row => row.DueAt is not null, EmptyText = "无" },
        ["caseNumber"] = new("立案文号", 27),
        ["begunAt"] = new("登记时间") { Hidden = true },
    };
}
