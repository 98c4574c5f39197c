using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Credit;

/// <summary>Removes a decision that stopped being shown before its batch was sealed, so it is never reported to the platform.</summary>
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
