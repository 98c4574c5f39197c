namespace Qingjian.Matters.Campaigns;

/// <summary>When two merged files of an enterprise were both in one campaign, it is visited once: a point that was worked on is kept, or else the
/// first.</summary>
[StoredName("DropDoubledPoints", Title = "移除档案合并后重复的点位")]
internal sealed class DropDoubledPoints(MattersDb db, Workflow<CampaignPoint> workflow) : IHandle<SourcesMerged>
{
    public async Task HandleEvent(SourcesMerged message, CancellationToken ct)
    {
        var points = await db.Set<CampaignPoint>()
            .AsNoTracking()
            .Where(each => each.EnterpriseId == message.EnterpriseId && each.State != PointState.Removed && each.State != PointState.Missed)
            .OrderBy(each => each.Id)
            .ToListAsync(ct);
        var doubled = points
            .GroupBy(each => each.CampaignId)
            .SelectMany(same => same.OrderBy(each => each.State == PointState.Waiting).Skip(1))
            .Where(each => each.State == PointState.Waiting);
        await workflow.RunOnEach<DropPoint, DropPoint.ReasonInput>(doubled.Select(each => each.Id), _ => new("档案合并后重复列入"), ct);
    }
}

/// <summary>Removes a point because another point covers the same enterprise.</summary>
internal sealed class DropPoint : EntityAction<CampaignPoint, DropPoint.ReasonInput>
{
    internal sealed record ReasonInput(string Reason) : IHasReason;

    public override Task<Refusal?> Execute(CampaignPoint entity, ReasonInput request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}
