namespace Qingjian.Registry.Listings;

/// <summary>移出 by a person, with the reason.</summary>
internal sealed class RemoveListing : EntityAction<Listing, ReasonRequest>
{
    public override Task<Refusal?> Execute(Listing entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Until, entity.RemovedFor) = (work.Today, request.Reason.Trim());
        work.AddHistory($"移出{entity.ListName}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>自动移出: the time is over, or a condition no longer holds.</summary>
internal sealed class ExpelListing : EntityAction<Listing, ExpelListing.Why>
{
    /// <param name="Reason">The reason for the removal, as text.</param>
    internal sealed record Why(string Reason);

    public override Task<Refusal?> Execute(Listing entity, Why request, UnitOfWork work)
    {
        (entity.Until, entity.RemovedFor) = (entity.Until < work.Today ? entity.Until : work.Today, request.Reason);
        work.WithReason(request.Reason).AddHistory($"自动移出{entity.ListName}");
        return Task.FromResult<Refusal?>(null);
    }
}
