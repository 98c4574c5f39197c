namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>审核: a head or supervision officer who was not on site has read the order, and lets it stand.</summary>
internal sealed class ReviewSiteOrder(MattersDb db) : EntityAction<SiteOrder, EmptyRequest>
{
    public override Task<bool> IsOffered(SiteOrder entity, UnitOfWork work) => Task.FromResult(entity.ReviewedBy is null);

    public override async Task<Refusal?> Guard(SiteOrder entity, UnitOfWork work) =>
        work.Caller.IsAmong(NameList.Split(entity.OfficerIds))
            ? Refusal.OfCaller("same-person", "该决定是您作出的，请由未参与的局领导、执法负责人或监管科室人员审核。")
        : entity.ReviewedBy is { } name ? Refusal.Of("reviewed", $"{name}已经审核。")
        : await db.Inspections.AnyAsync(record => record.NotebookId == entity.NotebookId && record.SealedAt != null, work.Cancellation) ? null
        : Refusal.Of("record-unfiled", "决定所依据的笔录尚未入卷。请先处理本次检查的现场记录；如不能入卷，请局领导撤销决定。");

    public override Task<Refusal?> Execute(SiteOrder entity, EmptyRequest request, UnitOfWork work)
    {
        entity.ReviewedBy = work.Caller.Name;
        return Task.FromResult<Refusal?>(null);
    }
}
