namespace Qingjian.Cases.Transfers.Crime;

internal static class ListCrimeTransfers
{
    internal sealed class Row(CrimeTransfer track) : TransferRow(track)
    {
        public CrimeState State { get; } = track.State;
        public string Sender { get; } = track.Sender;
        public string Procuratorate { get; } = track.Procuratorate;
        public string Charge { get; } = track.Charge;
        public string Basis { get; } = track.Basis;
        public string Facts { get; } = track.Facts;
        public string Suspects { get; } = track.Suspects;
        public string Team { get; } = track.Team;
        public string? FineAllowed { get; } = track.FineAllowed;
        public CriminalResult? Result { get; } = track.Result;
        public DateTimeOffset? DueAt { get; } = track.DueAt;
    }

    public static readonly ListDefinition<CrimeTransfer, Row> Definition = new("涉嫌犯罪移送", Permission.ReadTransfers, track => track.BegunAt, track => new Row(track))
    {
        Numbers = [each => each.Number, each => each.CaseNumber],
        ["partyName"] = new("当事人", 31),
        ["state"] = new("状态"),
        ["charge"] = new("涉嫌罪名", 17),
        ["recipient"] = new("公安机关", 21) { EmptyText = "尚未移送" },
        ["number"] = new("移送文号", 27) { EmptyText = "尚未移送" },
        ["caseNumber"] = new("立案文号", 24) { Hidden = true },
        ["deliveredAt"] = new("移送时间") { Hidden = true },
        ["dueAt"] = new("期限") { IsRunning = row => row.DueAt is not null, EmptyText = "无" },
        ["result"] = new("刑事处理结果", 18) { Hidden = true },
    };
}
