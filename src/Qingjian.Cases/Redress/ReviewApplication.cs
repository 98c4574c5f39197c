using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>An application for review that the party handed in at the bureau (行政复议法 art 32). The bureau passes it on or corrects its decision;
/// once the review body admits it, it is a <see cref="Remedy"/>.</summary>
internal sealed class ReviewApplication : SubProcedure, IStateful<ReviewApplicationState>
{
    /// <summary>Keys of the deadlines to forward the application and to correct the decision, in <c>law/deadlines</c>.</summary>
    public static readonly string[] DeadlineKeys = ["review_forward", "review_self_correct"];

    public ReviewApplicationState State { get; set; }

    /// <summary>It contests a penalty on the spot, which <see cref="SubProcedure.CaseId"/> names.</summary>
    public bool OnTheSpot { get; init; }
    public required string DecisionPaperId { get; init; }
    public required string DecisionNumber { get; init; }
    public DateOnly ReceivedOn { get; init; }

    /// <summary>What the party asks, and why.</summary>
    [FormField("复议请求和理由", MaxLength = 2000)]
    public required string Claim { get; init; }
    public List<string> FileIds { get; init; } = [];
    public DateOnly? EndedOn { get; set; }

    public override string? DescribeClosingBlocker() => State == ReviewApplicationState.Received ? "处理收到的复议申请" : null;

    public override InboxSummary DescribeForInbox() =>
        new(
            "review-application",
            "复议申请",
            $"{DecisionNumber} {PartyName}",
            "",
            State.InChinese(),
            $"/review-applications/{Id}",
            State == ReviewApplicationState.Received ? [EntryForOthers(Permission.LegalReview, "转送复议机关或自行纠正")] : []
        )
        {
            Group = WorkGroup.Cases,
        };
}

internal enum ReviewApplicationState
{
    [Label("待处理", Tone.Near)]
    Received,

    [Label("已转送", Tone.Good)]
    PassedOn,

    [Label("已自行纠正")]
    Corrected,

    [Label("已撤回")]
    Withdrawn,
}
