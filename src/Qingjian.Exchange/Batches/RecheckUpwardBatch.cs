using Qingjian.Exchange.Forms;

namespace Qingjian.Exchange.Batches;

/// <summary>重新核对: its rows are made anew, of the matters as they stand now and in the last edition of the form.</summary>
internal sealed class RecheckUpwardBatch(ExchangeDb db, UpwardForms forms, GatherRows gather) : ActOn<UpwardBatch, Plain>
{
    public override async Task<Refusal?> Do(UpwardBatch thing, Plain ask, Work work)
    {
        db.RemoveRange(await db.Rows.IgnoreQueryFilters().Where(row => row.BatchId == thing.Id).ToListAsync(work.Cancellation));
        thing.Form = await forms.Named(thing.FormName, work.Cancellation) ?? thing.Form;
        var why = await gather.Into(thing, work.Cancellation);
        // Other rows are another version, also where their counts are the same.
        db.Entry(thing).Property(batch => batch.Count).IsModified = true;
        work.Say($"重新核对：可上报{thing.Count}条，有缺项{thing.Held}条");
        return why;
    }
}
