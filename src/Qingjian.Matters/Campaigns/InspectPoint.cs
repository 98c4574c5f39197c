using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Campaigns;

/// <summary>派发检查 of an enterprise of the campaign: a task like any other, with its approval and within the visits of the year.</summary>
internal sealed class InspectPoint(MattersDb db, ISources sources, MakeTask maker) : EntityAction<CampaignPoint, EmptyRequest>
{
    public override Task<Refusal?> Guard(CampaignPoint entity, UnitOfWork work) =>
        Task.FromResult(entity.EnterpriseId is null ? Refusal.Of("point-no-firm", "该点位不是登记的企业，请直接登记结果。") : null);

    public override async Task<Refusal?> Execute(CampaignPoint entity, EmptyRequest request, UnitOfWork work)
    {
        if (await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation) is not { State: CampaignState.Running } campaign)
            return Refusal.Of("campaign-not-running", "行动尚未启动，或已经结束。");
        if (await sources.FindEnterprise(entity.EnterpriseId!, work.Cancellation) is not { State: EnterpriseState.Operating } source)
            return Refusal.Of("point-closed", $"{entity.Name}已不在生产，请登记为未能检查。");
        var task = await maker.ForPurpose(source, new(campaign.Title, campaign.Scheme) { CampaignId = campaign.Id, PointId = entity.Id }, work.Cancellation);
        if (campaign.Matters.Count > 0)
            task.Matters = campaign.Matters;
        work.Create(task, "plan", $"发起检查，来自{campaign.Title}").AddHistory("派发检查").LinkTo($"/tasks/{task.Id}");
        entity.TaskId = task.Id;
        return null;
    }
}

/// <summary>Sets the result of a point from the sealed record of its inspection.</summary>
internal sealed class EndPoint : EntityAction<CampaignPoint, Visit>
{
    public override Task<Refusal?> Execute(CampaignPoint entity, Visit request, UnitOfWork work)
    {
        (entity.Note, entity.VisitedBy, entity.VisitedAt) = (request.Findings, work.Caller.Name, work.Now);
        if (request.Found == true)
            entity.State = PointState.Found;
        return Task.FromResult<Refusal?>(null);
    }
}
