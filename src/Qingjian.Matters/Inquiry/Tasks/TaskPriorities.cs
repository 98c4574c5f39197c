namespace Qingjian.Matters.Inquiry.Tasks;

internal static class TaskPriorities
{
    /// <summary>The priority that users see: one level higher during an alert. The stored priority is unchanged, so it applies again when the alert
    /// ends.</summary>
    public static TaskPriority RaiseIfAlert(this TaskPriority basePriority, bool alert) =>
        alert && basePriority != TaskPriority.Critical ? basePriority + 1 : basePriority;
}
