using static Qingjian.Matters.Inquiry.Tasks.TaskState;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>How often an enterprise may be visited in a year without a clue, as <c>law/visit-caps</c> says.</summary>
/// <param name="KeyUnit">For 重点排污单位.</param>
/// <param name="Other">For others.</param>
internal sealed record VisitCaps(int KeyUnit, int Other);

/// <summary>涉企检查频次 (国办发〔2024〕54号): compares an enterprise's visits in a year with its cap. Visits that follow a clue or a problem are neither counted nor
/// blocked.</summary>
internal sealed class VisitBudget(MattersDb db, ISources sources, InquiryLaw law)
{
    /// <summary>States in which officers are sent, or were.</summary>
    private static readonly TaskState[] DispatchedStates = [Dispatched, TaskState.Accepted, OnSite, Feedback, Verified, Rework, Closed];

    /// <param name="Made">Visits of the year, other than the one asked about.</param>
    /// <param name="Cap">The maximum number of visits in a year.</param>
    internal sealed record Visits(int Made, int Cap);

    /// <summary>Counts the visits to a task's enterprise in the year of a Beijing day; null if the task does not count towards the cap.</summary>
    public async Task<Visits?> CountVisits(FieldTask task, DateOnly day, CancellationToken ct)
    {
        if (task.FollowsUp || task.EnterpriseId is not { } firm)
            return null;
        // Visits count whoever made them, because the cap belongs to the enterprise.
        var made = await DispatchedInYear(db.Tasks.IgnoreQueryFilters(), day.Year)
            .CountAsync(each => each.EnterpriseId == firm && each.ClueId == null && each.ProblemId == null && each.Id != task.Id, ct);
        return new(made, CapOf(await sources.IsKeyUnit(firm, ct), day));
    }

    /// <summary>The cap of an enterprise on a day.</summary>
    public int CapOf(bool keyUnit, DateOnly day)
    {
        var caps = law.Caps(day);
        return keyUnit ? caps.KeyUnit : caps.Other;
    }

    /// <summary>The tasks of a year for which officers are sent, or were.</summary>
    public static IQueryable<FieldTask> DispatchedInYear(IQueryable<FieldTask> tasks, int year)
    {
        var (first, last) = (new DateOnly(year, 1, 1), new DateOnly(year, 12, 31));
        return WhereDispatched(tasks).Where(task => task.VisitOn >= first && task.VisitOn <= last);
    }

    /// <summary>The visits of a year that were made: officers were on site and have reported back. Statistics count the same (InspectionSet).</summary>
    public static IQueryable<FieldTask> CompletedInYear(IQueryable<FieldTask> tasks, int year)
    {
        var (first, last) = (BeijingTime.StartOf(new(year, 1, 1)), BeijingTime.EndOf(new(year, 12, 31)));
        return WhereCompleted(tasks).Where(task => task.FeedbackAt >= first && task.FeedbackAt <= last);
    }

    /// <summary>The visits whose officers have reported back.</summary>
    public static IQueryable<FieldTask> WhereCompleted(IQueryable<FieldTask> tasks) =>
        tasks.AsNoTracking().Where(task => task.InspectionId != null && task.MergedInto == null && task.FeedbackAt != null);

    /// <summary>The tasks for which officers are sent, or were.</summary>
    public static IQueryable<FieldTask> WhereDispatched(IQueryable<FieldTask> tasks) =>
        tasks.AsNoTracking().Where(task => DispatchedStates.Contains(task.State) && task.VisitOn != null);

    /// <summary>Returns why officers cannot be sent on a Beijing day; null if they can. A visit that already counts in that year may change its
    /// officers.</summary>
    public async Task<Refusal?> CheckCap(FieldTask task, DateOnly day, CancellationToken ct)
    {
        if (task.ExtraApprovedBy is not null || (DispatchedStates.Contains(task.State) && task.VisitOn?.Year == day.Year))
            return null;
        return await CountVisits(task, day, ct) is { } visits && visits.Made >= visits.Cap
            ? Refusal.OfField(
                "visit-cap",
                "visitOn",
                $"{task.Target}{day.Year}年已安排检查{visits.Made}次，达到上限{visits.Cap}次。如确需检查，请申请超频次检查，由局领导批准；也可以改为非现场检查。"
            )
            : null;
    }
}
