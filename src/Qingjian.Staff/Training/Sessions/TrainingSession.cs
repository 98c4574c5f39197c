using Qingjian.Staff.Training.Orders;

namespace Qingjian.Staff.Training.Sessions;

internal enum TrainingSessionState
{
    [Label("待讲师确认", Tone.Blue)]
    Proposed,

    [Label("讲师已谢绝", Tone.Near)]
    Declined,

    [Label("报名中", Tone.Accent)]
    Enrolling,

    [Label("已举办", Tone.Good)]
    Held,

    [Label("已取消", Tone.Paused)]
    Cancelled,
}

/// <summary>培训班: a course given once, by one trainer, for the orders that it serves and whoever else enrols.</summary>
internal sealed class TrainingSession : IStateful<TrainingSessionState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; set; }
    public required string CourseId { get; init; }
    public required string Title { get; init; }

    [FormField("方式")]
    public TrainingManner Manner { get; init; }

    [FormField("地点或会议号", MaxLength = 100)]
    public required string Place { get; init; }

    [FormField("开始时间")]
    public DateTimeOffset StartsAt { get; init; }

    [FormField("结束时间")]
    public DateTimeOffset EndsAt { get; init; }

    [FormField("名额", Min = 1, Max = 2000)]
    public int Seats { get; init; }

    /// <summary>The count is stored in the row, so that its version keeps two people from taking the last seat.</summary>
    public int Enrolled { get; set; }

    /// <summary>Null for a trainer from outside, such as a maker's engineer: the centre answers for him.</summary>
    public string? TrainerId { get; set; }
    public string TrainerName { get; set; } = "";
    public string? TrainerDivision { get; set; }
    public DateTimeOffset InvitedAt { get; set; }
    public TrainingSessionState State { get; set; }
    public long Version { get; set; }

    public bool IsLedBy(Caller caller) => caller.Is(TrainerId) || Centre.IsRunBy(Division, caller);

    public InboxSummary DescribeForInbox() =>
        new(
            "training-session",
            "培训班",
            Title,
            TrainerName,
            State.InChinese(),
            $"/training-sessions/{Id}",
            State switch
            {
                TrainingSessionState.Proposed when TrainerId is { } trainer =>
                [
                    new InboxEntry("接受授课", InvitedAt)
                    {
                        People = [trainer],
                        Division = TrainerDivision,
                        Due = StartsAt,
                    },
                ],
                TrainingSessionState.Proposed => [new InboxEntry("接受授课", InvitedAt) { Permission = Permission.RunTraining, Due = StartsAt }],
                TrainingSessionState.Declined => [new InboxEntry("另请讲师", InvitedAt) { Permission = Permission.RunTraining, Due = StartsAt }],
                TrainingSessionState.Enrolling => [new InboxEntry("登记出勤", StartsAt) { Permission = Permission.RunTraining, ShowsFrom = StartsAt }],
                _ => [],
            }
        );
}
