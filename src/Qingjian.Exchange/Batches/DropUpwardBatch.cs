namespace Qingjian.Exchange.Batches;

/// <summary>作废: voids an unsent batch, which frees its matters for the next batch.</summary>
internal sealed class DropUpwardBatch(ExchangeDb db) : EntityAction<UpwardBatch, ReasonRequest>
{
    public override async Task<Refusal?> Execute(UpwardBatch entity, ReasonRequest request, UnitOfWork work)
    {
        db.RemoveRange(await db.Rows.IgnoreQueryFilters().Where(row => row.BatchId == entity.Id).ToListAsync(work.Cancellation));
        (entity.Count, entity.Held, entity.Further) = (0, 0, 0);
        return null;
    }
}
