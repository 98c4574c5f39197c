namespace Qingjian.Matters.Command.Sessions;

internal enum JointSessionState
{
    [Label("记录中", Tone.Near)]
    Open,

    [Label("已形成记录", Tone.Good)]
    Concluded,

    [Label("已取消", Tone.Paused)]
    Cancelled,
}

/// <summary>Somebody of the house who took part.</summary>
internal sealed record Attendee(string PersonId, string Name, string Unit);

/// <summary>What somebody said.</summary>
internal sealed record SessionRemark(string Id, string Speaker, string Text);

/// <summary>A decision as it stands in the record. The <see cref="Resolution"/> that comes of it bears its id.</summary>
/// <param name="Visit">It is to be seen to on site.</param>
internal sealed record SessionMotion(string Id, string Text, string OwnerId, string Owner, DateOnly DueOn, bool Visit);

/// <summary>会商: who sat together about what, what they said, and what they decided.</summary>
internal sealed class JointSession : IStateful<JointSessionState>, IShared
{
    [NamesVisit]
    public required string Id { get; init; }

    /// <summary>That of the bureau which convened it.</summary>
    public required string Division { get; init; }

    /// <summary>That of its paper.</summary>
    public string? Number { get; set; }

    [FormField("议题", MaxLength = 100)]
    public required string Topic { get; init; }
    public DateTimeOffset HeldAt { get; init; }

    [FormField("地点或方式", MaxLength = 60)]
    public required string Place { get; init; }

    /// <summary>The task, emergency or source that it is about; its own id where there is none.</summary>
    [UnderSeal, NamesVisit]
    public required string AboutId { get; init; }
    public string? About { get; init; }
    public string? AboutPath { get; init; }
    public string? EnterpriseId { get; init; }
    public required string ChairId { get; init; }
    public required string Chair { get; init; }
    public IReadOnlyList<Attendee> Attendees { get; set; } = [];

    /// <summary>Those from outside the house.</summary>
    [FormField("其他单位人员", MaxLength = 300, Optional = true)]
    public string? Others { get; set; }
    public IReadOnlyList<SessionRemark> Remarks { get; set; } = [];
    public IReadOnlyList<SessionMotion> Motions { get; set; } = [];
    public string Guests { get; set; } = "";
    public JointSessionState State { get; set; }
    public long Version { get; set; }

    /// <summary>Who took part, or has to see to something, reads it from any county.</summary>
    public void Share() => Guests = NameList.Of([.. Attendees.Select(each => each.PersonId), .. Motions.Select(each => each.OwnerId)]);

    public InboxSummary DescribeForInbox() =>
        new(
            "joint-session",
            "会商",
            Topic,
            Chair,
            State.InChinese(),
            $"/joint-sessions/{Id}",
            State == JointSessionState.Open ? [new InboxEntry("形成记录", HeldAt) { Permission = Permission.TriageClues, People = [ChairId] }] : []
        );
}
