using System.Linq.Expressions;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>What only the two officers of a task, or never they, may do.</summary>
internal static class Crew
{
    /// <summary>A refusal when the caller is not one of the two.</summary>
    public static Refusal? NotOfCrew(this FieldTask task, Caller caller) =>
        task.Has(caller) ? null : Refusal.OfCaller("not-of-crew", $"这项任务派给了{string.Join("、", task.Crew.Select(c => c.Name))}，只能由他们办理。");

    /// <summary>A refusal when the caller is one of the two: who handled it does not check it.</summary>
    public static Refusal? OwnTask(this FieldTask task, Caller caller) =>
        task.Has(caller) ? Refusal.OfCaller("own-task", "您是这项任务的承办人，不能核验、退回、办结或者延长自己的任务，请由其他人员办理。") : null;

    /// <summary>Its officers are on site, or go on that day.</summary>
    public static Expression<Func<FieldTask, bool>> IsOutOn(DateOnly day) =>
        t => t.State == TaskState.OnSite || (t.VisitOn == day && (t.State == TaskState.Dispatched || t.State == TaskState.Accepted));

    private static bool Has(this FieldTask task, Caller caller) => caller.Is(task.LeadPersonId) || caller.Is(task.SecondPersonId);
}
