namespace Qingjian.Staff.Training.Orders;

internal enum TrainingManner
{
    [Label("集中面授")]
    InPerson,

    [Label("线上授课")]
    Online,

    [Label("跟班实训")]
    OnTheJob,
}

internal enum TrainingOrderState
{
    [Label("待安排", Tone.Near)]
    Ordered,

    [Label("已安排", Tone.Blue)]
    Planned,

    [Label("已完成", Tone.Good)]
    Fulfilled,

    [Label("不予安排", Tone.Bad)]
    Declined,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>点单: a unit's request for a course for a number of its people. The division is the unit's.</summary>
internal sealed class TrainingOrder : IStateful<TrainingOrderState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Unit { get; init; }
    public required string CentreDivision { get; init; }
    public required string CourseId { get; init; }
    public required string CourseTitle { get; init; }

    [FormField("人数", Min = 1, Max = 2000)]
    public int People { get; init; }

    [FormField("希望的方式")]
    public TrainingManner Manner { get; init; }

    [FormField("期望完成日期")]
    public DateOnly WishedBy { get; init; }

    [FormField("具体需求", MaxLength = 500, Optional = true)]
    public required string Note { get; init; }
    public required string OrderedByName { get; init; }
    public DateTimeOffset OrderedAt { get; init; }

    /// <summary>The session that serves it.</summary>
    public string? SessionId { get; set; }
    public TrainingOrderState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "training-order",
            "培训点单",
            $"{Unit} {CourseTitle}",
            OrderedByName,
            State.InChinese(),
            $"/training-orders/{Id}",
            State == TrainingOrderState.Ordered
                ?
                [
                    new InboxEntry("安排培训", OrderedAt)
                    {
                        Permission = Permission.RunTraining,
                        Division = CentreDivision,
                        Due = BeijingTime.EndOf(WishedBy),
                        Path = "/training-demand",
                    },
                ]
                : []
        );
}
