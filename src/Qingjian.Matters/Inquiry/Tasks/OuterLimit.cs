using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The deadline of the hotline order that a task investigates. No step of the task is given time beyond it.</summary>
internal static class OuterLimit
{
    /// <summary>For example 12345热线，12月21日17:00到期; null without such a day.</summary>
    public static string? DescribeDeadline(string? channel, DateTimeOffset? last) => last is { } at ? $"{channel}，{FormatMoment(at)}到期" : null;

    /// <summary>Month and day, with the time unless it is the end of that day.</summary>
    public static string FormatMoment(DateTimeOffset at) =>
        BeijingTime.ClockOf(at) is var clock && clock is { Hour: 23, Minute: 59 }
            ? clock.ToString("M月d日", CultureInfo.InvariantCulture)
            : clock.ToString("M月d日HH:mm", CultureInfo.InvariantCulture);

    /// <summary>When a clue joins the task, the task takes over the clue's hotline deadline if that is earlier.</summary>
    public static void AdoptOuterDeadline(this FieldTask task, Clue clue)
    {
        if (clue.OuterDueAt is null || task.OuterDueAt <= clue.OuterDueAt)
            return;
        (task.OuterChannel, task.OuterDueAt) = (clue.OuterChannel, clue.OuterDueAt);
        task.CapStep();
    }

    /// <summary>Shortens the present step to the limits, or restores its own deadline when they have moved. A limit that had already passed when the step began
    /// is ignored, because officers cannot be late before they have the task.</summary>
    public static void CapStep(this FieldTask task)
    {
        var (previousDue, uncappedDue) = (task.StepDue, task.UncappedDue ?? task.StepDue);
        DateTimeOffset?[] limits = [task.State is TaskState.Feedback or TaskState.Verified ? null : task.FeedbackBy, task.OuterDueAt];
        var cap = limits.Where(limit => limit > task.StepSince).Min();
        task.StepDue = cap < uncappedDue ? cap : uncappedDue;
        task.UncappedDue = cap < uncappedDue ? uncappedDue : null;
        if (task.StepDue > previousDue)
            task.Escalated = 0;
    }
}
