using Qingjian.Matters.Complaints;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Emergencies;
using Qingjian.Matters.Plans;
using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Duties;

/// <summary>Calculates a task's progress from its measure.</summary>
internal sealed class CountDuty(MattersDb db)
{
    /// <param name="Words">The count as people read it.</param>
    /// <param name="Reached">The goal is met for good: a rate may still fall until the last day.</param>
    internal sealed record Counted(int Percent, string Words, bool Reached)
    {
        /// <summary>A task whose goal is met waits for somebody to confirm it.</summary>
        public void ApplyTo(DutyItem item, UnitOfWork work)
        {
            // A task that somebody sent back is not reported again automatically, because that person knows more than the count.
            if (Reached && item.ReportedBy is null)
                (item.ReportedBy, item.State) = (Caller.System.PersonId, DutyState.Reported);
            (item.Percent, item.Progress, item.ChangedAt) = (Percent, Words, work.Now);
        }
    }

    /// <summary>Null without a measure, and while there is nothing to count.</summary>
    public async Task<Counted?> Calculate(DutyItem item, CancellationToken ct)
    {
        if (item.Measure is not { } measure)
            return null;
        var (area, year) = (item.Division, item.DueOn.Year);
        var (days, now) = (new ListQuery(From: new(year, 1, 1), To: new(year, 12, 31)), db.Now);
        var problems = db.Set<Problem>().InDivision(area).Between(days, each => each.ListedAt).Where(each => each.State != ProblemState.Withdrawn);
        var complaints = db.Set<Complaint>().InDivision(area).Between(days, each => each.ReceivedAt).Where(each => each.RepliedAt != null || each.DueAt < now);
        var (done, total) = measure switch
        {
            DutyMeasure.Plan => await CountPlannedVisits(area, year, ct),
            DutyMeasure.Draws => (
                await db.Set<Draw>()
                    .Where(each => each.Division == area && each.Year == year && each.State == DrawState.Published)
                    .Select(each => each.Quarter)
                    .Distinct()
                    .CountAsync(ct),
                4
            ),
            DutyMeasure.Drill => (
                await db.Set<Emergency>()
                    .InDivision(area)
                    .Between(days, each => each.ReportedAt)
                    .CountAsync(each => each.Drill && each.State == EmergencyState.Reviewed, ct),
                1
            ),
            DutyMeasure.Problems => (await problems.CountAsync(each => each.State == ProblemState.Closed, ct), await problems.CountAsync(ct)),
            _ => (await complaints.CountAsync(each => each.RepliedAt <= each.DueAt, ct), await complaints.CountAsync(ct)),
        };
        var isRate = measure is DutyMeasure.Problems or DutyMeasure.Complaints;
        return total == 0
            ? null
            : new(
                Math.Min(100, done * 100 / total),
                $"{year}年{measure.InChinese()}：{done}/{total}",
                done >= total && (!isRate || BeijingTime.DayOf(now) >= item.DueOn)
            );
    }

    private async Task<(int, int)> CountPlannedVisits(string area, int year, CancellationToken ct) =>
        await db.Set<YearPlan>()
            .Where(each => each.Division == area && each.Year == year && each.State == PlanState.Approved)
            .Select(each => each.Id)
            .FirstOrDefaultAsync(ct)
            is { } id
        && await PlannedVisits.Load(db, id, ct) is { } made
            ? (made.Visits.Count, made.Plan.Lines.Sum(line => line.Quarters.Sum()))
            : (0, 0);
}

/// <summary>Keeps the tasks that have a measure up to date.</summary>
[Job("更新责任清单进度")]
internal sealed class WatchDuties(MattersDb db, CountDuty count, Workflow<DutyItem> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        foreach (var item in await db.Set<DutyItem>().AsNoTracking().Where(each => each.Measure != null && each.State == DutyState.Running).ToListAsync(ct))
            if (await count.Calculate(item, ct) is { } now && (now.Words != item.Progress || (now.Reached && item.ReportedBy is null)))
                await workflow.RunOnEach<RecountDuty, CountDuty.Counted>([item.Id], _ => now, ct);
    }
}
