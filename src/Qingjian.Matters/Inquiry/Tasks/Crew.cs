using System.Linq.Expressions;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The two officers of a task.</summary>
internal static class Crew
{
    /// <summary>A refusal when the caller is not one of the two.</summary>
    public static Refusal? NotOfCrew(this FieldTask task, Caller caller) =>
        task.HasCrewMember(caller)
            ? null
            : Refusal.OfCaller("not-of-crew", $"该项任务派给了{string.Join("、", task.Crew.Select(c => c.Name))}，只能由其办理。");

    /// <summary>Matches tasks whose officers are on site, or are due to go on that day.</summary>
    public static Expression<Func<FieldTask, bool>> IsOutOn(DateOnly day) =>
        t => t.State == TaskState.OnSite || (t.VisitOn == day && (t.State == TaskState.Dispatched || t.State == TaskState.Accepted));

    public static bool HasCrewMember(this FieldTask task, Caller caller) => caller.Is(task.LeadPersonId) || caller.Is(task.SecondPersonId);
}
