using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The last day of the hotline whose order a task looks into: no step of the task is given time beyond it.</summary>
internal static class OuterLimit
{
    /// <summary>For example 12345热线，12月21日17:00到期; null without such a day.</summary>
    public static string? Words(string? channel, DateTimeOffset? last) => last is { } at ? $"{channel}，{Moment(at)}到期" : null;

    /// <summary>Month and day, with the time unless it is the end of that day.</summary>
    public static string Moment(DateTimeOffset at) =>
        BeijingTime.ClockOf(at) is var clock && clock is { Hour: 23, Minute: 59 }
            ? clock.ToString("M月d日", CultureInfo.InvariantCulture)
            : clock.ToString("M月d日HH:mm", CultureInfo.InvariantCulture);

    /// <summary>A clue comes into the task, and brings its day where that is the nearer one.</summary>
    public static void Heed(this FieldTask task, Clue clue)
    {
        if (clue.OuterDueAt is null || task.OuterDueAt <= clue.OuterDueAt)
            return;
        (task.OuterChannel, task.OuterDueAt) = (clue.OuterChannel, clue.OuterDueAt);
        task.CapStep();
    }

    /// <summary>Shortens the present step to the limits, or gives it its own time back when they have moved. A limit that had passed when the step began
    /// does not count: its officers are not late before they have the task.</summary>
    public static void CapStep(this FieldTask task)
    {
        var (was, own) = (task.StepDue, task.UncappedDue ?? task.StepDue);
        DateTimeOffset?[] limits = [task.State is TaskState.Feedback or TaskState.Verified ? null : task.FeedbackBy, task.OuterDueAt];
        var cap = limits.Where(limit => limit > task.StepSince).Min();
        task.StepDue = cap < own ? cap : own;
        task.UncappedDue = cap < own ? own : null;
        if (task.StepDue > was)
            task.Escalated = 0;
    }
}
