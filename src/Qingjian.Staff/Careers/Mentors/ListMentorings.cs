namespace Qingjian.Staff.Careers.Mentors;

internal static class ListMentorings
{
    internal sealed record Row(
        string Id,
        string Division,
        string Mentor,
        string Learner,
        IReadOnlyList<MentoringGoal> Goals,
        MentoringState State,
        DateTimeOffset BegunAt,
        DateTimeOffset DueAt,
        string? Summary,
        string? Review
    );

    public static readonly ListDefinition<Mentoring, Row> Definition = new("老带新结对", Permission.ReadPeople, m => m.BegunAt)
    {
        ["learner"] = new("徒弟", 17),
        ["mentor"] = new("师傅", 17),
        ["state"] = new("状态"),
        ["reached"] = new("目标达成", row => $"{row.Goals.Count(goal => goal.ReachedOn is not null)}项，共{row.Goals.Count}项"),
        ["begunAt"] = new("结对时间"),
        ["dueAt"] = new("带教至") { IsRunning = row => row.State == MentoringState.Running },
        ["review"] = new("考核意见", 40) { Hidden = true },
    };
}
