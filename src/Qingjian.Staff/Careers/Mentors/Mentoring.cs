namespace Qingjian.Staff.Careers.Mentors;

internal enum MentoringState
{
    [Label("带教中", Tone.Accent)]
    Running,

    [Label("待考核", Tone.Near)]
    Summed,

    [Label("已出师", Tone.Good)]
    Passed,

    [Label("已解除", Tone.Paused)]
    Dissolved,
}

/// <param name="Text">What the learner is to be able to do.</param>
/// <param name="ReachedOn">Null until the mentor has confirmed the goal.</param>
/// <param name="Shown">The evidence by which the mentor confirmed the goal.</param>
internal sealed record MentoringGoal(string Text, DateOnly? ReachedOn = null, string? Shown = null);

/// <summary>老带新: an experienced officer guides a newcomer to agreed goals by a set day. The record belongs to the learner's area.</summary>
internal sealed class Mentoring : IStateful<MentoringState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string MentorId { get; init; }
    public required string Mentor { get; init; }
    public required string LearnerId { get; init; }
    public required string Learner { get; init; }
    public IReadOnlyList<MentoringGoal> Goals { get; set; } = [];
    public DateTimeOffset BegunAt { get; init; }
    public DateTimeOffset DueAt { get; set; }
    public string? Summary { get; set; }
    public DateTimeOffset? SummedAt { get; set; }
    public string? Review { get; set; }
    public MentoringState State { get; set; }
    public long Version { get; set; }

    public Refusal? CheckIsMentor(Caller caller) => caller.Is(MentorId) ? null : Refusal.OfCaller("not-mentor", $"带教情况由师傅{Mentor}填写。");

    public Refusal? CheckNotInPair(Caller caller) =>
        caller.Is(MentorId) || caller.Is(LearnerId) ? Refusal.OfCaller("own-mentoring", "师徒本人不能考核自己的结对，请其他负责人办理。") : null;

    public InboxSummary DescribeForInbox() =>
        new(
            "mentoring",
            "结对",
            $"{Mentor} 带 {Learner}",
            Mentor,
            State.InChinese(),
            $"/mentorings/{Id}",
            State switch
            {
                MentoringState.Running =>
                [
                    new InboxEntry("提交总结", BegunAt)
                    {
                        Permission = Permission.ReadPeople,
                        People = [MentorId],
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ],
                MentoringState.Summed =>
                [
                    new InboxEntry("考核合格", SummedAt ?? BegunAt) { Permission = Permission.KeepStaffFiles, Except = [MentorId, LearnerId] },
                ],
                _ => [],
            }
        );
}
