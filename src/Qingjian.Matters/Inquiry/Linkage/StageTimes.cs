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
    public static IReadOnlyList<Stage> Of(IEnumerable<(DateTimeOffset At, string? To)> changes)
    {
        var stages = new List<Stage>();
        (TaskState State, DateTimeOffset At)? now = null;
        foreach (var (at, to) in changes)
        {
            if (!Enum.TryParse<TaskState>(to, ignoreCase: true, out var state) || now?.State == state)
                continue;
            if (now is { } before)
                stages.Add(new(before.State, before.At, Math.Round((at - before.At).TotalHours.ToDecimal(), 2)));
            now = (state, at);
        }
        return stages;
    }
}
