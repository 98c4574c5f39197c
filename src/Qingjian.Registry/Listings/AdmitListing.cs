using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>列入: lists the source for the list's term, unless a ground against it has arisen since the proposal.</summary>
internal sealed class AdmitListing(ListLaw law, Grounds grounds) : EntityAction<Listing, AdmitListing.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("审核意见", MaxLength = 500, Hint = "列入的依据；与提出的理由一起留存，企业可以看到")] string Reason
    ) : IRequest, IHasReason;

    public override async Task<Refusal?> Guard(Listing entity, UnitOfWork work)
    {
        if (CheckNotProposer(entity, work.Caller) is { } refusal)
            return refusal;
        if (law.Find(entity.List) is not { } list)
            return Refusal.Of("listing-list", $"现行规定中已没有{entity.ListName}，请不予列入。");
        return await grounds.CheckEligibility(list, entity.EnterpriseId!, work.Cancellation) is { } why
            ? Refusal.Of("listing-ground", $"不符合{list.Name}的条件：{why}。")
            : null;
    }

    public override Task<Refusal?> Execute(Listing entity, Request request, UnitOfWork work)
    {
        var list = law.Find(entity.List)!;
        entity.Year = list.Yearly ? work.Today.Year : null;
        (entity.From, entity.Until) = (work.Today, list.LastDayFrom(list.Yearly ? new(work.Today.Year, 1, 1) : work.Today));
        work.AddHistory($"列入{entity.ListName}，至{entity.Until:yyyy年M月d日}");
        return Task.FromResult<Refusal?>(null);
    }

    internal static Refusal? CheckNotProposer(Listing entity, Caller caller) =>
        caller.Is(entity.ProposedBy) ? Refusal.OfCaller("listing-own", "提出列入的人不能审核，请由其他人审核。") : null;
}
