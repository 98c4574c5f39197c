namespace Qingjian.Matters.Campaigns;

/// <summary>重新列入: a removed point returns to waiting. Labels and rings do not restore it automatically.</summary>
internal sealed class RestorePoint(MattersDb db) : EntityAction<CampaignPoint, EmptyRequest>
{
    public override async Task<Refusal?> Execute(CampaignPoint entity, EmptyRequest request, UnitOfWork work)
    {
        if (await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation) is not { State: not CampaignState.Ended })
            return Refusal.Of("campaign-ended", "行动已经结束，不能再添加点位。");
        var others = await db.Set<CampaignPoint>()
            .AsNoTracking()
            .Where(each => each.CampaignId == entity.CampaignId && each.Id != entity.Id && each.State != PointState.Removed)
            .Where(each => each.EnterpriseId == entity.EnterpriseId)
            .ToListAsync(work.Cancellation);
        return AddPoints.SelectNew([entity], others) is [] ? Refusal.Of("point-known", $"{entity.Name}已经在本次行动中，不必重新列入。") : null;
    }
}
