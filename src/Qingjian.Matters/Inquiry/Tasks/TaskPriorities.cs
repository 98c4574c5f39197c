namespace Qingjian.Matters.Inquiry.Tasks;

internal static class TaskPriorities
{
    /// <summary>The priority that users see: one level higher during an alert. The stored priority is unchanged, so it applies again when the alert
    /// ends.</summary>
    public static TaskPriority Raised(this TaskPriority own, bool alert) => alert && own != TaskPriority.Critical ? own + 1 : own;
}
