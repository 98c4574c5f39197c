using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Guide;

/// <summary>The stage that a rehearsal waits at, or its end.</summary>
internal enum RehearsalState
{
    [Label("受理派发", Tone.Near)]
    Clue,

    [Label("现场检查", Tone.Near)]
    Inspection,

    [Label("机构意见", Tone.Near)]
    Endorsement,

    [Label("立案审批", Tone.Near)]
    Filing,

    [Label("调查取证", Tone.Near)]
    Investigation,

    [Label("案件审查", Tone.Near)]
    Review,

    [Label("事先告知", Tone.Near)]
    Notice,

    [Label("法制审核", Tone.Near)]
    LegalReview,

    [Label("作出决定", Tone.Near)]
    Decision,

    [Label("送达公开", Tone.Near)]
    Service,

    [Label("已走完", Tone.Good)]
    Finished,

    [Label("已中止", Tone.Paused)]
    Abandoned,
}

/// <summary>演练: a fictitious case that passes from inbox to inbox, so that each person has signed in and passed the checks of their stage before a real case
/// arrives. It is not stored as a case: it takes no number, and no list or statistic counts it.</summary>
internal sealed class Rehearsal : IStateful<RehearsalState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Title { get; init; }

    /// <summary>Who has acted in a role that excludes others.</summary>
    public List<CaseRole> Roles { get; set; } = [];

    /// <summary>Name of whoever began it.</summary>
    public required string BegunBy { get; init; }
    public DateTimeOffset BegunAt { get; init; }
    public DateTimeOffset ActedAt { get; set; }
    public RehearsalState State { get; set; }
    public long Version { get; set; }

    /// <summary>Ids of the officers who have taken part.</summary>
    public List<string> ListOfficerIds() => [.. Roles.Where(each => each.Role == CaseRoleKind.Investigator).Select(each => each.PersonId)];

    public InboxSummary DescribeForInbox() =>
        new(
            "rehearsal",
            "演练",
            Title,
            BegunBy,
            State.InChinese(),
            $"/rehearsals/{Id}",
            RehearsalStateMachine.FindStage(State) is { } stage ? [InboxEntryAt(stage)] : []
        );

    private InboxEntry InboxEntryAt(RehearsalStage stage) =>
        new(stage.Word, ActedAt)
        {
            Permission = stage.Duty,
            People = State == RehearsalState.Notice ? ListOfficerIds() : [],
            Except =
                State == RehearsalState.Investigation ? [.. Roles.Select(each => each.PersonId)]
                : stage.Role is { } role ? CaseSeparation.ListBarredPeople(Roles, role)
                : [],
        };
}
