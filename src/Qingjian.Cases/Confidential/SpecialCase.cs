using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

internal enum SpecialState
{
    [Label("查办中", Tone.Accent)]
    Working,

    [Label("已总结", Tone.Good)]
    Ended,
}

/// <param name="Part">The member's role in the team, e.g. 组长.</param>
internal sealed record SpecialMember(string PersonId, string Name, string Part);

/// <summary>A line of the plan.</summary>
/// <param name="Number">From 1, in the order of planning.</param>
/// <param name="From">Beijing day on which it was planned.</param>
/// <param name="DueOn">Last Beijing day.</param>
internal sealed record SpecialTask(int Number, string What, string PersonId, string Name, DateOnly From, DateOnly DueOn)
{
    /// <summary>The task's result; null while it is open.</summary>
    public string? Result { get; init; }

    public DateOnly? DoneOn { get; init; }
}

/// <summary>专案查办: a team with a plan for one case, which may be kept confidential to the team.</summary>
internal sealed class SpecialCase : SubProcedure, IStateful<SpecialState>
{
    public SpecialState State { get; set; }

    [FormField("专案名称", MaxLength = 60)]
    public required string Name { get; init; }

    /// <summary>目标和方案.</summary>
    [FormField("目标和方案", MaxLength = 4000)]
    public required string Aim { get; init; }

    /// <summary>Whether the case is hidden from all officials except the members.</summary>
    public bool IsSealed { get; set; }

    /// <summary>The head who formed the team comes first.</summary>
    public IReadOnlyList<SpecialMember> Members { get; set; } = [];

    public IReadOnlyList<SpecialTask> Tasks { get; set; } = [];

    [FormField("专案总结", MaxLength = 4000)]
    public string? Result { get; set; }

    public bool HasMember(string personId) => Members.Any(member => member.PersonId == personId);

    public Refusal? CheckMember(Caller caller) => HasMember(caller.PersonId) ? null : Refusal.OfCaller("not-member", "该步骤由专案组成员办理。");

    public override InboxSummary DescribeForInbox() =>
        new(
            "special-case",
            "专案",
            $"{Name} {CaseNumber}",
            PartyName,
            State.InChinese(),
            $"/special-cases/{Id}",
            State == SpecialState.Ended ? [] : InboxEntries()
        );

    public override string? DescribeClosingBlocker() => State == SpecialState.Working ? "作出专案总结" : null;

    private List<InboxEntry> InboxEntries()
    {
        List<InboxEntry> taskEntries =
        [
            .. from task in Tasks
            where task.DoneOn is null
            orderby task.DueOn
            select new InboxEntry($"专案任务：{task.What}", ActedAt)
            {
                Permission = Permission.ReadCases,
                People = [task.PersonId],
                Due = BeijingTime.EndOf(task.DueOn),
                EscalatesWhenDue = true,
            },
        ];
        return taskEntries.Count > 0
            ? taskEntries
            : [new InboxEntry("安排任务或作出总结", ActedAt) { Permission = Permission.DecideCases, People = [.. Members.Select(each => each.PersonId)] }];
    }
}
