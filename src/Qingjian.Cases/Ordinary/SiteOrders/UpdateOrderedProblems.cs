using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Matters.Rectification;

namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>Updates the problem of a visit to match the order served on that visit. This is a job because a phone may send the record and the order in either
/// sequence. If a visit has several problems or orders, they cannot be paired automatically, and a person decides.</summary>
[Job("问题随现场责令改正更新")]
internal sealed class UpdateOrderedProblems(MattersDb db, Workflow<Problem> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var problems = db.Set<Problem>().Where(each => each.State != ProblemState.Withdrawn);
        var validOrders = db.Set<SiteOrder>().Where(each => each.State != SiteOrderState.Revoked);
        var revokedOrders = db.Set<SiteOrder>().Where(each => each.State == SiteOrderState.Revoked);
        // Only pairs that may be out of step are read.
        var pairs =
            from order in db.Set<SiteOrder>()
            join visit in db.Inspections on order.NotebookId equals visit.NotebookId
            join problem in problems on visit.TaskId equals problem.TaskId
            where problem.AssignedIn == null
            where problem.State != ProblemState.HandedOver && problem.State != ProblemState.Closed
            where order.State != SiteOrderState.Revoked || problem.State == ProblemState.Assigned
            where !problems.Any(other => other.TaskId == problem.TaskId && other.Id != problem.Id)
            where !validOrders.Any(other => other.NotebookId == order.NotebookId && other.Id != order.Id)
            select new
            {
                Order = order,
                Problem = problem,
                Replaces = (problem.Demand != order.Demand || problem.MendBy != order.MendBy)
                    && revokedOrders.Any(old => old.NotebookId == order.NotebookId && old.Demand == problem.Demand && old.MendBy == problem.MendBy),
            };
        foreach (var pair in await pairs.AsNoTracking().ToListAsync(ct))
        {
            var orderStatus = await LoadOrderStatus(pair.Order, ct) with { Replaces = pair.Replaces };
            if (FollowOrder.GetNextState(pair.Problem, orderStatus) is not null)
                await workflow.RunOnEach<FollowOrder, FollowOrder.Ordered>(
                    [pair.Problem.Id],
                    row => FollowOrder.GetNextState(row, orderStatus) is null ? null : orderStatus,
                    ct
                );
        }
    }

    // Once the order has joined a case, its re-inspection is recorded there, or with the case's own order that follows it.
    private async Task<FollowOrder.Ordered> LoadOrderStatus(SiteOrder order, CancellationToken ct)
    {
        var ofCase = db.Set<Case>().Where(each => each.Id == order.CaseId).Select(each => new { each.EarlierOrders, each.Rectification });
        var file = order.CaseId is null ? null : await ofCase.SingleOrDefaultAsync(ct);
        List<Rectification> caseOrders = file?.Rectification is { } last ? [.. file.EarlierOrders, last] : [];
        var rounds = caseOrders.SkipWhile(each => each.SiteOrderId != order.Id).TakeWhile(each => each.SiteOrderId is null || each.SiteOrderId == order.Id);
        var (finding, day, officer) = rounds.MaxBy(each => each.Finding == ReinspectionFinding.Corrected) is { } round
            ? (round.Finding, round.ReinspectedOn, round.ReinspectedByName)
            : (order.Finding, order.ReinspectedOn, order.ReinspectedBy);
        var corrected = finding == ReinspectionFinding.Corrected ? day : null;
        return new(order.Number, order.Demand, order.MendBy, order.State == SiteOrderState.Revoked, corrected, officer);
    }
}
