namespace Qingjian.Matters.Help.Lessons;

internal enum LessonState
{
    [Label("待学习", Tone.Near)]
    Waiting,

    [Label("已学习", Tone.Good)]
    Read,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <param name="Name">Who confirmed that he read it.</param>
/// <param name="At">When.</param>
internal sealed record LessonReader(string PersonId, string Name, DateTimeOffset At);

/// <summary>培训: material that a bureau wants one enterprise to read by a given day, and who there has read it. When it is published to many enterprises, each
/// gets its own lesson.</summary>
internal sealed class Lesson : IStateful<LessonState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }

    [FormField("标题", MaxLength = 60)]
    public required string Title { get; init; }

    [FormField("内容", MaxLength = 10_000)]
    public required string Text { get; init; }

    /// <summary>Ids of stored files; the enterprise reads them through its lesson.</summary>
    public required IReadOnlyList<string> FileIds { get; init; }
    public required string PublishedBy { get; init; }
    public DateTimeOffset PublishedAt { get; init; }

    [FormField("学习期限")]
    public DateTimeOffset DueAt { get; init; }
    public IReadOnlyList<LessonReader> Readers { get; set; } = [];
    public LessonState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "lesson",
            "培训",
            Title,
            PublishedBy,
            State.InChinese(),
            $"/lessons/{Id}",
            State == LessonState.Waiting
                ?
                [
                    new InboxEntry("确认已学", PublishedAt)
                    {
                        Permission = Permission.TakeLessons,
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ]
                : []
        );
}
