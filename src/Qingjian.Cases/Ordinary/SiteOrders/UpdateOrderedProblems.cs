using Microsoft.EntityFrameworkCore;
using Qingjian.Matters.Mending;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Schedule;

namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>The problem of a visit follows the order that was served on it. This is a job because a phone sends record and order in either sequence.
/// Where a visit has several problems or orders, nothing says which belong together, and a person decides.</summary>
[Job("问题随现场责令改正更新")]
internal sealed class UpdateOrderedProblems(MattersDb db, Desk<Problem> desk) : IRecurring
{
    public async Task Run(CancellationToken stop)
    {
        var problems = db.Set<Problem>().Where(each => each.State != ProblemState.Withdrawn);
        var withOne = problems.GroupBy(each => each.TaskId).Where(same => same.Count() == 1).Select(same => same.Key);
        var valid = db.Set<SiteOrder>().Where(each => each.State != SiteOrderState.Revoked);
        var pairs =
            from order in db.Set<SiteOrder>()
            join visit in db.Inspections on order.NotebookId equals visit.NotebookId
            join problem in problems on visit.TaskId equals problem.TaskId
            where problem.AssignedIn == null
            where problem.State != ProblemState.Closed || (order.CaseId == null && order.Finding != ReinspectionFinding.Corrected)
            where withOne.Contains(visit.TaskId)
            where !valid.Any(other => other.NotebookId == order.NotebookId && other.Id != order.Id)
            select new { Order = order, Problem = problem };
        foreach (var pair in await pairs.AsNoTracking().ToListAsync(stop))
        {
            var ordered = await Read(pair.Order, stop);
            if (FollowOrder.Next(pair.Problem, ordered) is not null)
                await desk.Each<FollowOrder, FollowOrder.Ordered>([pair.Problem.Id], row => FollowOrder.Next(row, ordered) is null ? null : ordered, stop);
        }
    }

    // Once the order has joined a case, its re-inspection is recorded there.
    private async Task<FollowOrder.Ordered> Read(SiteOrder order, CancellationToken stop)
    {
        var file = order.CaseId is { } id ? await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, stop) : null;
        var (finding, day, officer) = file?.Orders().FirstOrDefault(each => each.SiteOrderId == order.Id) is { } round
            ? (round.Finding, round.ReinspectedOn, round.ReinspectedByName)
            : (order.Finding, order.ReinspectedOn, order.ReinspectedBy);
        var corrected = finding == ReinspectionFinding.Corrected ? day : null;
        return new(order.Number, order.Demand, order.MendBy, order.State == SiteOrderState.Revoked, corrected, officer);
    }
}
