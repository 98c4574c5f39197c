namespace Qingjian.Matters.Complaints.Rewards;

internal enum RewardState
{
    [Label("待审批", Tone.Near)]
    Proposed,

    [Label("待领取", Tone.Blue)]
    Approved,

    [Label("已发放", Tone.Good)]
    Paid,

    [Label("未批准", Tone.Paused)]
    Refused,

    [Label("逾期未领", Tone.Paused)]
    Lapsed,
}

/// <summary>How much the complaint helped (举报等级).</summary>
internal enum HelpGrade
{
    [Label("一级：有确切证据，协助查处")]
    First,

    [Label("二级：有事实和部分证据")]
    Second,

    [Label("三级：有线索，经查属实")]
    Third,
}

/// <summary>有奖举报 of one complaint that proved true. Whoever brings the pay code is paid; no name is asked.</summary>
internal sealed class Reward : IStateful<RewardState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string ComplaintId { get; init; }
    public required string ComplaintNumber { get; init; }
    public HelpGrade Grade { get; init; }

    /// <summary>The fine it led to; null for none.</summary>
    public Money? Fine { get; init; }
    public Money Amount { get; init; }

    /// <summary>How the amount was worked out.</summary>
    public required string Working { get; init; }
    public required string ProposedBy { get; init; }
    public required string ProposedByName { get; init; }
    public DateTimeOffset ProposedAt { get; init; }
    public string? PayCode { get; set; }

    /// <summary>Last Beijing day to fetch it.</summary>
    public DateOnly? ClaimBy { get; set; }
    public string? PaidBy { get; set; }
    public RewardState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "reward",
            "举报奖励",
            $"{ComplaintNumber}，{Amount}元",
            ProposedByName,
            State.InChinese(),
            $"/rewards/{Id}",
            State == RewardState.Proposed ? [new InboxEntry("批准", ProposedAt) { Permission = Permission.ApproveFiling, Except = [ProposedBy] }] : []
        );
}
