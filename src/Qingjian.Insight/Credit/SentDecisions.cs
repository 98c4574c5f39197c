using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Insight.Credit;

/// <summary>The entries sent to the credit platforms, for matching with their receipts, which identify a decision by its number.</summary>
internal sealed class SentDecisions(InsightDb db, CreditFormats formats) : ISentRows
{
    public Task<IReadOnlyList<SentForm>> ListForms(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<SentForm>>([
            .. from format in formats.On(db.Today)
            from key in format.Columns.Where(column => column.Value == CreditValue.Number).Take(1)
            select new SentForm(format.Name, key.Name, key.Code),
        ]);

    public async Task<IReadOnlyList<SentRow>> Read(string form, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.Publish))
            return [];
        var sentEntries =
            from entry in db.Set<CreditEntry>()
            join batch in db.Set<CreditBatch>() on entry.BatchId equals batch.Id
            where batch.State == CreditBatchState.Sent && batch.FormatName == form
            orderby entry.Ordinal, batch.SentOn
            select new
            {
                entry.Id,
                entry.PublicationId,
                entry.Facts,
                batch.Division,
                batch.SentOn,
            };
        return (await sentEntries.ToListAsync(ct)).ConvertAll(row => new SentRow(
            row.Id,
            row.Facts.Number,
            $"{BeijingTime.InChinese(row.SentOn!.Value)}报送的一批",
            new(row.PublicationId, row.Division, row.Facts.Number, $"/publication/{row.PublicationId}", Permission.Publish, [])
        ));
    }
}
