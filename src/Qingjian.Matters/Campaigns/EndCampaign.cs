namespace Qingjian.Matters.Campaigns;

/// <summary>结束 with a summary. Problems stay open until each is closed; unvisited points record the reason.</summary>
internal sealed class EndCampaign(MattersDb db) : EntityAction<Campaign, EndCampaign.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Campaign>] string Summary,
        [FormField("未检查的点位", MaxLength = 500, Optional = true, Hint = "仍有待查点位时，请填写不再检查的原因")] string? Unvisited = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        var waiting = await db.Set<CampaignPoint>()
            .Where(each => each.CampaignId == entity.Id && each.State == PointState.Waiting)
            .ToListAsync(work.Cancellation);
        var unvisitedReason = UserInput.Text(request.Unvisited);
        if (waiting.Count > 0 && unvisitedReason.Length == 0)
            return Refusal.OfField("campaign-unvisited", "unvisited", $"还有{waiting.Count}个点位未检查，请填写原因。");
        foreach (var point in waiting)
            if (await work.RunAction<CampaignPoint, MissPoint, MissPoint.ReasonInput>(point, new(unvisitedReason)) is { } refused)
                return refused;
        entity.Summary = request.Summary.Trim();
        return null;
    }
}

/// <summary>Marks a point as missed because the campaign ended before it was visited.</summary>
internal sealed class MissPoint : EntityAction<CampaignPoint, MissPoint.ReasonInput>
{
    internal sealed record ReasonInput(string Reason);

    public override Task<Refusal?> Execute(CampaignPoint entity, ReasonInput request, UnitOfWork work)
    {
        entity.Note = request.Reason;
        return Task.FromResult<Refusal?>(null);
    }
}
