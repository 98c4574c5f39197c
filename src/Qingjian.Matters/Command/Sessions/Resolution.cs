namespace Qingjian.Matters.Command.Sessions;

internal enum ResolutionState
{
    [Label("办理中", Tone.Blue)]
    Open,

    [Label("已完成", Tone.Good)]
    Done,

    [Label("不再办理", Tone.Paused)]
    Dropped,
}

/// <summary>议定事项: a decision of a joint session that is being carried out, with one owner and one due day.</summary>
internal sealed class Resolution : IStateful<ResolutionState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string SessionId { get; init; }
    public required string Topic { get; init; }

    [UnderSeal, NamesVisit]
    public required string AboutId { get; init; }

    [FormField("议定事项", MaxLength = 1000)]
    public required string Text { get; init; }
    public required string OwnerId { get; set; }
    public required string Owner { get; set; }

    /// <summary>Division code of the owner's post.</summary>
    public required string OwnerPost { get; set; }
    public DateTimeOffset GivenAt { get; init; }
    public DateOnly DueOn { get; set; }

    /// <summary>The visit that was begun for it.</summary>
    [NamesVisit]
    public string? TaskId { get; init; }
    public string? TaskNumber { get; init; }

    /// <summary>What was done, or why the resolution was dropped.</summary>
    [FormField("完成情况", MaxLength = 2000)]
    public string? Result { get; set; }
    public DateTimeOffset? EndedAt { get; set; }
    public string Guests { get; set; } = "";
    public ResolutionState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "resolution",
            "议定事项",
            Text,
            Topic,
            State.InChinese(),
            $"/resolutions/{Id}",
            State == ResolutionState.Open
                ?
                [
                    new InboxEntry("报告完成", GivenAt)
                    {
                        People = [OwnerId],
                        Division = OwnerPost,
                        Due = BeijingTime.EndOf(DueOn),
                        EscalatesWhenDue = true,
                    },
                ]
                : []
        );
}
