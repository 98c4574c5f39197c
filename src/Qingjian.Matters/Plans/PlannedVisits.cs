using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Plans;

/// <summary>A plan with the visits of its year and area that count for it: those that follow no clue and no problem.</summary>
/// <param name="Visits">The visits that were made, by the day on which their officers reported back.</param>
/// <param name="Sent">The visits for which officers are dispatched and have not reported back, by their approved day.</param>
internal sealed record PlannedVisits(YearPlan Plan, IReadOnlyList<PlannedVisits.CountedVisit> Visits, IReadOnlyList<PlannedVisits.CountedVisit> Sent)
{
    internal sealed record CountedVisit(string Division, DateOnly On, IReadOnlyList<string> Matters, string? EnterpriseId);

    /// <summary>Null for a plan that the caller does not see.</summary>
    public static async Task<PlannedVisits?> Load(MattersDb db, string id, CancellationToken ct)
    {
        if (await db.Set<YearPlan>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } plan)
            return null;
        var tasks = db.Tasks.EvenWithheld().InDivision(plan.Division).Where(task => task.ClueId == null && task.ProblemId == null);
        var done = await VisitBudget
            .CompletedInYear(tasks, plan.Year)
            .Select(task => new CountedVisit(task.Division, BeijingTime.DayOf(task.FeedbackAt!.Value), task.Matters, task.EnterpriseId))
            .ToListAsync(ct);
        var sent = await VisitBudget
            .DispatchedInYear(tasks, plan.Year)
            .Where(task => task.FeedbackAt == null)
            .Select(task => new CountedVisit(task.Division, task.VisitOn!.Value, task.Matters, task.EnterpriseId))
            .ToListAsync(ct);
        return new(plan, done, sent);
    }

    /// <summary>Counts the completed visits that meet a condition, in each of the four quarters.</summary>
    public IReadOnlyList<int> DoneByQuarter(Func<CountedVisit, bool> meets) => CountByQuarter(Visits, meets);

    /// <summary>Counts the visits that are only dispatched and meet a condition, in each of the four quarters.</summary>
    public IReadOnlyList<int> SentByQuarter(Func<CountedVisit, bool> meets) => CountByQuarter(Sent, meets);

    private static List<int> CountByQuarter(IReadOnlyList<CountedVisit> visits, Func<CountedVisit, bool> meets) =>
        [.. Enumerable.Range(1, 4).Select(quarter => visits.Count(visit => meets(visit) && Candidates.QuarterOf(visit.On).Quarter == quarter))];
}
