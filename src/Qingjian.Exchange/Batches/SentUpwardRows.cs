using Qingjian.Exchange.Forms;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Batches;

/// <summary>The rows sent in the batches of the caller's area, for matching with receipts.</summary>
internal sealed class SentUpwardRows(ExchangeDb db, UpwardForms forms) : ISentRows
{
    public async Task<IReadOnlyList<SentForm>> ListForms(CancellationToken ct) =>
        [
            .. from form in await forms.ListAll(ct)
            select new SentForm(form.Name, form.KnownBy, form.Columns.FirstOrDefault(column => column.Name == form.KnownBy)?.Code),
        ];

    public async Task<IReadOnlyList<SentRow>> Read(string form, CancellationToken ct) =>
        await (
            from row in db.Rows
            join batch in db.Batches on row.BatchId equals batch.Id
            where row.FormName == form && row.Ordinal != null && batch.State == UpwardBatchState.Sent
            orderby batch.SentOn, row.Ordinal
            select new SentRow(row.Id, row.KnownAs, batch.Number, row.Matter)
        ).ToListAsync(ct);
}
