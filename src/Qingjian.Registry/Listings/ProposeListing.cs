using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>提出列入名单. A ground that bars the source from the list is reported at once, not only when somebody decides.</summary>
internal static class ProposeListing
{
    /// <param name="Category">One of the list's categories, where it has any.</param>
    internal sealed record Request(
        [FormField("企业")] string EnterpriseId,
        [FormField("名单")] string List,
        [FormField("类别", Optional = true)] string? Category,
        [FormField<Listing>(Hint = "企业可以看到。")] string Reason
    );

    internal sealed record Made(string Id);

    public static async Task<Outcome<Made>> Handle(
        Request request,
        RegistryDb db,
        ListLaw law,
        Grounds grounds,
        Workflow<Listing> workflow,
        CancellationToken ct
    )
    {
        if (await db.Enterprises.AsNoTracking().SingleOrDefaultAsync(e => e.Id == request.EnterpriseId, ct) is not { } source)
            return Refusal.OfField("listing-source", "enterpriseId", "请选择管辖范围内的企业。");
        if (source.CheckNotMerged() is { } merged)
            return merged;
        if (law.Find(request.List) is not { } list)
            return Refusal.OfField("listing-list", "list", "请选择名单。");
        if (list.Categories.Count > 0 && list.CategoryOf(request.Category) is null)
            return Refusal.OfField("listing-category", "category", $"请选择类别：{string.Join('、', list.Categories)}。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        var category = list.CategoryOf(request.Category) ?? "";
        await db.ClaimUnique(["listing", source.Id, list.Code, category], ct);
        if (
            await db.Listings.AnyAsync(
                l =>
                    l.EnterpriseId == source.Id
                    && l.List == list.Code
                    && l.Category == category
                    && (l.State == ListingState.Proposed || l.State == ListingState.Listed),
                ct
            )
        )
            return Refusal.OfField("listing-double", "enterpriseId", $"“{source.Name}”已在{list.Name}中，或正在审核。");
        if (await grounds.CheckEligibility(list, source.Id, ct) is { } why)
            return Refusal.OfField("listing-ground", "enterpriseId", $"“{source.Name}”不符合{list.Name}的条件：{why}。");
        var listing = new Listing
        {
            Id = NewId.Make(),
            Division = source.Division,
            EnterpriseId = source.Id,
            EnterpriseName = source.Name,
            List = list.Code,
            ListName = list.NameWith(category),
            Category = category,
            Reason = request.Reason.Trim(),
            ProposedAt = db.Now,
            ProposedBy = db.Caller.PersonId,
        };
        await workflow.Commit(listing, workflow.BeginCreate(listing, "propose", $"提出列入{listing.ListName}", ct));
        return new Made(listing.Id);
    }
}
