namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>撤销: revokes an order. The party holds the order, so it is notified by a paper.</summary>
[Issues("ORDER-REVOKE")]
internal sealed class RevokeSiteOrder(MattersDb db) : EntityAction<SiteOrder, ReasonRequest>
{
    public override async Task<Refusal?> Execute(SiteOrder entity, ReasonRequest request, UnitOfWork work)
    {
        if (
            await db.Set<Case>().IgnoreQueryFilters().FirstOrDefaultAsync(each => each.Id == entity.CaseId, work.Cancellation) is { } caseFile
            && await work.RunAction<Case, DropSiteOrder, SiteOrder>(caseFile, entity) is { } why
        )
            return why;
        await work.Issue(
            "ORDER-REVOKE",
            head =>
                [
                    Passages.Flush($"{entity.PartyName}："),
                    Passages.Body(
                        $"我局于{PaperWords.Of(BeijingTime.DayOf(entity.MadeAt))}作出《责令改正违法行为决定书》（{entity.Number}）。经审查，{Passages.WithFullStop(request.Reason)}"
                    ),
                    Passages.Body("现决定撤销该决定，该决定不再执行。需要重新作出决定的，我局另行送达。"),
                    head.Sign,
                ],
            correctsId: entity.PaperId
        );
        return null;
    }
}

/// <summary>Removes a revoked order from its case, so that nothing there relies on it.</summary>
internal sealed class DropSiteOrder(CaseServices services) : CaseAction<SiteOrder>(services)
{
    protected override async Task<Refusal?> Execute(CaseWork work, SiteOrder request)
    {
        var caseFile = work.Case;
        var dailyFineCases = await work.Db.Set<Case>().AsNoTracking().Where(each => each.OriginalId == caseFile.Id).ToListAsync(work.Cancellation);
        if (dailyFineCases.Exists(each => IsInForce(each) && each.Daily!.Stretches.Any(days => days.PaperId == request.PaperId)))
            return Refusal.Of("order-fined", "已经依据这份决定提请按日连续处罚。请先撤销该案的立案或者决定。");
        if (caseFile.Rectification?.SiteOrderId == request.Id)
            await work.EndClock(SiteOrder.Clock, "决定已撤销");
        var remainingOrders = caseFile.Orders().FindAll(order => order.SiteOrderId != request.Id);
        (caseFile.Rectification, caseFile.EarlierOrders) = (remainingOrders.LastOrDefault(), [.. remainingOrders.SkipLast(1)]);
        work.AddHistory($"现场作出的责令改正决定 {request.Number} 已撤销。需要的请重新责令改正，引用过它的文书请补正");
        return null;

        static bool IsInForce(Case fine) =>
            fine.Decision is not null || fine.State is CaseState.Filing or CaseState.Suspended || CaseStateMachine.Undecided.Contains(fine.State);
    }
}
