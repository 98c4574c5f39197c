using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Campaigns;

/// <summary>A point that was inspected shows what the record says.</summary>
internal sealed class AfterVisit(MattersDb db) : IAfterVisit
{
    public async Task<Refusal?> ApplyVisit(FieldTask task, Visit visit, UnitOfWork work) =>
        task.PointId is { } id && await db.Set<CampaignPoint>().FirstOrDefaultAsync(each => each.Id == id, work.Cancellation) is { } point
            ? await work.RunAction<CampaignPoint, EndPoint, Visit>(point, visit)
            : null;
}
