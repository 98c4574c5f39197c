using Qingjian.Staff.Library;

namespace Qingjian.Staff.Experts.Invitations;

internal enum InvitationState
{
    [Label("待答复", Tone.Blue)]
    Invited,

    [Label("待出意见", Tone.Near)]
    Accepted,

    [Label("已出意见", Tone.Good)]
    Given,

    [Label("已谢绝", Tone.Paused)]
    Declined,

    [Label("已回避", Tone.Paused)]
    Recused,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>专家咨询: one question on a case or task, to one expert. The invitation has the division of that matter and is sealed with it. An invited colleague
/// sees the invitation from any area, but not the matter itself.</summary>
internal sealed class ExpertInvitation : IStateful<InvitationState>, IShared, IHoldsFiles
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }

    [UnderSeal, NamesVisit]
    [SealedWith]
    public required string MatterId { get; init; }
    public required string Matter { get; init; }
    public required string MatterPath { get; init; }
    public required string ExpertId { get; init; }
    public required string ExpertName { get; init; }
    public required string ExpertUnit { get; init; }

    /// <summary>Null for an outside expert, whose answers the inviter enters.</summary>
    public string? PersonId { get; init; }
    public string? PersonDivision { get; init; }
    public required string Question { get; init; }
    public List<GuideFile> Material { get; init; } = [];
    public required string InviterId { get; init; }
    public required string InviterName { get; init; }
    public DateTimeOffset InvitedAt { get; init; }
    public DateTimeOffset DueAt { get; init; }

    [FormField("意见", MaxLength = 5000)]
    public string? Opinion { get; set; }
    public List<GuideFile> Enclosures { get; set; } = [];
    public DateTimeOffset? GivenAt { get; set; }
    public InvitationState State { get; set; }
    public long Version { get; set; }

    public string GetPath() => $"/expert-invitations/{Id}";

    public IEnumerable<string> Files() => Material.Concat(Enclosures).Select(file => file.Id);

    /// <summary>The head of enforcement stands in for an inviter who is away.</summary>
    public Refusal? CheckIsInviter(Caller caller) =>
        caller.Is(InviterId) || (caller.May(Permission.DispatchTasks) && Division.StartsWith(caller.Division, StringComparison.Ordinal))
            ? null
            : Refusal.OfCaller("invitation-inviter", "该步骤由邀请人或执法负责人办理。");

    public Refusal? CheckMayAnswer(Caller caller) =>
        PersonId is null ? CheckIsInviter(caller)
        : caller.Is(PersonId) ? null
        : Refusal.OfCaller("invitation-expert", "由受邀的专家本人答复。");

    public InboxSummary DescribeForInbox()
    {
        var entry = new InboxEntry(State == InvitationState.Invited ? "接受邀请" : "出具意见", InvitedAt)
        {
            Permission = Permission.ReadCases,
            People = [PersonId ?? InviterId],
            Division = PersonDivision,
            Due = DueAt,
            EscalatesWhenDue = true,
        };
        var isPending = State is InvitationState.Invited or InvitationState.Accepted;
        return new("expert-invitation", "专家咨询", Matter, InviterName, State.InChinese(), GetPath(), isPending ? [entry] : []);
    }
}
