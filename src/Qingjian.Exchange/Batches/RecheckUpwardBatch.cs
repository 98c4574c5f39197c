using Qingjian.Exchange.Forms;

namespace Qingjian.Exchange.Batches;

/// <summary>重新核对: rebuilds the batch's rows from the current state of the matters and the latest edition of the form.</summary>
internal sealed class RecheckUpwardBatch(ExchangeDb db, UpwardForms forms, GatherRows gather) : EntityAction<UpwardBatch, EmptyRequest>
{
    public override async Task<Refusal?> Execute(UpwardBatch entity, EmptyRequest request, UnitOfWork work)
    {
        db.RemoveRange(await db.Rows.IgnoreQueryFilters().Where(row => row.BatchId == entity.Id).ToListAsync(work.Cancellation));
        entity.Form = await forms.FindByName(entity.FormName, work.Cancellation) ?? entity.Form;
        var why = await gather.AddRowsTo(entity, work.Cancellation);
        // Forces a new version of the batch, because its rows changed even if the counts did not.
        db.Entry(entity).Property(batch => batch.Count).IsModified = true;
        work.AddHistory($"重新核对：可上报{entity.Count}条，有缺项{entity.Held}条");
        return why;
    }
}
