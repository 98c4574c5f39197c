namespace Qingjian.Cases.Transfers.Detention;

internal static class ListDetentions
{
    internal sealed class Row(DetentionTransfer track) : TransferRow(track)
    {
        public DetentionState State { get; } = track.State;
        public string Sender { get; } = track.Sender;
        public string Ground { get; } = track.Ground;
        public string Basis { get; } = track.Basis;
        public string? Term { get; } = track.Term;
        public string Facts { get; } = track.Facts;
        public string Persons { get; } = track.Persons;
        public DetentionOpinion? LegalOpinion { get; } = track.LegalOpinion;
        public DateTimeOffset? DueAt { get; } = track.DueAt;
        public string? Detainees { get; } = track.Detainees;
        public int? Days { get; } = track.Days;
    }

    public static readonly ListDefinition<DetentionTransfer, Row> Definition = new("行政拘留移送", Permission.ReadTransfers, track => track.BegunAt, track => new Row(track))
    {
        Numbers = [each => each.Number, each => each.CaseNumber],
        ["partyName"] = new("当事人", 31),
        ["state"] = new("状态"),
        ["basis"] = new("依据", 34),
        ["recipient"] = new("公安机关", 21) { EmptyText = "尚未移送" },
        ["number"] = new("移送文号", 27) { EmptyText = "尚未移送" },
        ["caseNumber"] = new("立案文号", 24) { Hidden = true },
        ["deliveredAt"] = new("移送时间") { Hidden = true },
        ["detainees"] = new("被拘留人", 20) { Hidden = true },
        ["days"] = new("拘留日数", 10) { Hidden = true },
        ["dueAt"] = new("期限") { IsRunning = row => row.DueAt is not null, EmptyText = "无" },
    };
}
