using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>行政复议 or 行政诉讼 against a decision. It runs beside the execution, which it does not stop (处罚法 art 73).</summary>
internal sealed class Remedy : SubProcedure, IStateful<RemedyState>
{
    /// <summary>Key of the party's time to sue once a review is decided, in <c>law/deadlines</c>.</summary>
    public const string SuitAfterReview = "suit_after_review";

    public RemedyState State { get; set; }
    public RemedyKind Kind { get; init; }

    /// <summary>It contests a penalty on the spot, which <see cref="SubProcedure.CaseId"/> names.</summary>
    public bool OnTheSpot { get; init; }

    /// <summary>The decision that is contested.</summary>
    public required string DecisionPaperId { get; init; }
    public required string DecisionNumber { get; init; }

    /// <summary>Review body or court; after an appeal the higher court.</summary>
    [FormField("复议机关或法院", MaxLength = 100, Picker = Picker.Unit)]
    public required string Body { get; set; }

    /// <summary>The 案号 at the review body or court.</summary>
    [FormField("案号", MaxLength = 60)]
    public required string Number { get; set; }

    /// <summary>What the party asks, and why.</summary>
    [FormField("请求和理由", MaxLength = 2000)]
    public required string Claim { get; init; }

    [FormField("申请（起诉）日期")]
    public DateOnly AppliedOn { get; init; }

    /// <summary>Day on which the agency got the copy; its time to answer runs from it.</summary>
    [FormField("收到副本的日期")]
    public DateOnly CopyReceivedOn { get; init; }

    /// <summary>A review by the summary procedure, which leaves less time to answer (行政复议法 art 54).</summary>
    public bool Simplified { get; init; }

    /// <summary>Why the application was admitted after its deadline; null if it came in time.</summary>
    public string? LateReason { get; init; }
    public List<string> FileIds { get; set; } = [];

    public DateOnly? AnsweredOn { get; set; }
    public DateOnly? StayedOn { get; set; }
    public DateOnly? AppealedOn { get; set; }

    [FormField("生效日期")]
    public DateOnly? EndedOn { get; set; }

    [FormField("结果")]
    public RemedyOutcome? Outcome { get; set; }
    public UndoneGround? Ground { get; set; }

    [FormField("决定书或裁判文书的文号")]
    public string? OutcomeNumber { get; set; }

    [FormField("主要理由", MaxLength = 2000)]
    public string? Reason { get; set; }

    /// <summary>Key of the time to answer in <c>law/deadlines</c>.</summary>
    public string AnswerKey() =>
        Kind == RemedyKind.Suit ? "suit_answer"
        : Simplified ? "review_answer_summary"
        : "review_answer";

    /// <summary>The outcome as papers word it.</summary>
    public string DescribeResult() =>
        $"经{Body}审理，"
        + (Outcome, Kind) switch
        {
            (RemedyOutcome.Upheld, RemedyKind.Review) => "维持处罚决定",
            (RemedyOutcome.Upheld, _) => "驳回诉讼请求",
            (RemedyOutcome.Withdrawn, RemedyKind.Review) => "因撤回申请而终止",
            (RemedyOutcome.Withdrawn, _) => "准许撤诉",
            (RemedyOutcome.Inadmissible, RemedyKind.Review) => "驳回复议申请",
            (RemedyOutcome.Inadmissible, _) => "驳回起诉",
            _ => $"处罚决定被{Outcome!.Value.InChinese()}",
        }
        + $"（{OutcomeNumber}）";

    public override string? DescribeClosingBlocker() => State == RemedyState.Ended ? null : $"登记{Kind.InChinese()}的结果";

    public override InboxSummary DescribeForInbox() =>
        new(
            "remedy",
            Kind.InChinese(),
            $"{DecisionNumber} {PartyName}",
            Body,
            Outcome?.InChinese() ?? State.InChinese(),
            $"/remedies/{Id}",
            State == RemedyState.Ended ? [] : [EntryForOthers(Permission.LegalReview, State == RemedyState.Answering ? "提交答复" : "登记结果")]
        );
}

internal enum RemedyState
{
    [Label("待答复", Tone.Near)]
    Answering,

    [Label("审理中", Tone.Blue)]
    Pending,

    [Label("已审结")]
    Ended,
}

internal enum RemedyKind
{
    [Label("行政复议")]
    Review,

    [Label("行政诉讼")]
    Suit,
}

internal enum RemedyOutcome
{
    [Label("维持（驳回请求）", Tone.Good)]
    Upheld,

    [Label("变更", Tone.Bad)]
    Changed,

    [Label("撤销", Tone.Bad)]
    Revoked,

    [Label("撤销并责令重作", Tone.Bad)]
    Remanded,

    [Label("确认违法", Tone.Bad)]
    HeldUnlawful,

    [Label("确认无效", Tone.Bad)]
    Void,

    [Label("撤回申请（撤诉）")]
    Withdrawn,

    /// <summary>Dismissed without an examination of the decision.</summary>
    [Label("驳回申请（驳回起诉）")]
    Inadmissible,
}
