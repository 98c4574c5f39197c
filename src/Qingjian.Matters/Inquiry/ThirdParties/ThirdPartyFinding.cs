namespace Qingjian.Matters.Inquiry.ThirdParties;

internal enum ThirdPartyFindingState
{
    [Label("已上报", Tone.Accent)]
    Reported,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

internal enum FindingElement
{
    [Label("水")]
    Water,

    [Label("大气")]
    Air,

    [Label("固体废物")]
    Solid,

    [Label("噪声")]
    Noise,

    [Label("其他")]
    Other,
}

/// <summary>第三方辅助执法: what a third party saw, in its own words. It becomes a clue, never an inspection: only officers inspect.</summary>
internal sealed class ThirdPartyFinding : IStateful<ThirdPartyFindingState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The registered body, and its name on the day.</summary>
    public required string BodyId { get; init; }
    public required string BodyName { get; init; }
    public required string Target { get; set; }
    public required string Place { get; set; }
    public FindingElement Element { get; init; }
    public required string Content { get; set; }
    public IReadOnlyList<string> FileIds { get; init; } = [];
    public DateTimeOffset FoundAt { get; init; }
    public required string ReportedBy { get; init; }
    public DateTimeOffset ReportedAt { get; init; }

    /// <summary>Null only until the clue has been entered.</summary>
    public string? ClueId { get; set; }
    public ThirdPartyFindingState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("third-party-finding", "第三方上报", Target, BodyName, State.InChinese(), $"/third-party-findings/{Id}");
}

internal static class ThirdPartyFindingStateMachine
{
    private static readonly Transition<ThirdPartyFindingState> Reported = Transition.From(ThirdPartyFindingState.Reported);

    public static readonly StateMachine<ThirdPartyFinding, ThirdPartyFindingState> Table = new StateMachine<ThirdPartyFinding, ThirdPartyFindingState>(
        "third-party-finding",
        "第三方上报"
    )
        .UserAction<AmendThirdPartyFinding, AmendThirdPartyFinding.Request>("amend", "更正", Permission.ReportFindings, Reported)
        .UserAction<WithdrawThirdPartyFinding, ReasonRequest>("withdraw", "撤回", Permission.ReportFindings, Reported.To(ThirdPartyFindingState.Withdrawn));
}
