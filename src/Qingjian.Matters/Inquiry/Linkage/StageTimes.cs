using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Linkage;

/// <summary>How long a task stayed in each state, from its history.</summary>
internal static class StageTimes
{
    /// <param name="State">The state that the task was in.</param>
    /// <param name="From">Since when.</param>
    /// <param name="Hours">How long.</param>
    internal sealed record Stage(TaskState State, DateTimeOffset From, decimal Hours);

    /// <param name="changes">Instant of each step with the state it led to, in their order.</param>
    public static IReadOnlyList<Stage> Calculate(IEnumerable<(DateTimeOffset At, string? To)> changes)
    {
        var stages = new List<Stage>();
        (TaskState State, DateTimeOffset At)? current = null;
        foreach (var (at, to) in changes)
        {
            if (!Enum.TryParse<TaskState>(to, ignoreCase: true, out var state) || current?.State == state)
                continue;
            if (current is { } before)
                stages.Add(new(before.State, before.At, Math.Round((at - before.At).TotalHours.ToDecimal(), 2)));
            current = (state, at);
        }
        return stages;
    }
}
