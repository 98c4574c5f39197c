using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Forms;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Parcels;

/// <summary>Reminds those who send parcels of each partner for which clues or results wait. Once a batch is made, its own inbox entries take over.</summary>
internal sealed class PartnerInbox(ExchangeDb db, UpwardForms forms, GatherRows gather) : IInboxSource
{
    private const string InboxKind = "交换包";

    public IReadOnlyList<string> Kinds { get; } = [InboxKind];

    /// <summary>Returns the form of a partner's batches, the number of rows waiting for the next batch, and the id of its unsent batch.</summary>
    public async Task<(string Form, int Waiting, string? BatchId)> LoadBacklog(Partner partner, CancellationToken ct)
    {
        var trialBatch = MakeUpwardBatch.NewEmptyBatch(forms.BuildPartnerForm(partner), db);
        await gather.AddRowsTo(trialBatch, ct);
        await db.DiscardChanges();
        return (
            trialBatch.FormName,
            trialBatch.Count + trialBatch.Further,
            await db.UnsentBatches(trialBatch.Division, trialBatch.FormName).Select(batch => batch.Id).FirstOrDefaultAsync(ct)
        );
    }

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ReportUpward))
            return InboxSlice.Empty;
        var (division, items) = (db.Caller.DivisionCode, new List<InboxItem>());
        foreach (var one in await db.Senders.AsNoTracking().Where(one => one.Division == division).OrderBy(one => one.SenderDivision).ToListAsync(ct))
            if (one.AsPartner() is { } partner && await LoadBacklog(partner, ct) is (_, > 0 and var waiting, null))
                items.Add(
                    new(InboxKind, one.Id, one.Name, "发交换包", Caller.System.Name, BeijingTime.StartOf(db.Today), DueAt: null, "待发", "/parcels")
                    {
                        Matter = $"{waiting}条线索或结果待发送",
                    }
                );
        return new([.. items.Take(max)], items.Count);
    }
}
