using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Credit;

/// <summary>A decision is shown no longer before its batch was sealed: the platform never hears of it.</summary>
internal sealed class TakeOutOfBatch(InsightDb db) : EntityAction<CreditBatch, CreditEntry>
{
    public override async Task<Refusal?> Execute(CreditBatch entity, CreditEntry request, UnitOfWork work)
    {
        db.Remove(request);
        var others = await db.Set<CreditEntry>().Where(e => e.BatchId == entity.Id && e.Id != request.Id).Select(e => e.DueOn).ToListAsync(work.Cancellation);
        (entity.Count, entity.DueOn) = (others.Count, others.Min());
        if (entity.Count == 0)
            entity.State = CreditBatchState.Emptied;
        work.AddHistory($"撤出{request.Facts.Number}").Publish(new PublicationMoved(request.PublicationId));
        return null;
    }
}
