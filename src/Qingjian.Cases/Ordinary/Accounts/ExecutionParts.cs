using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Ordinary.Accounts;

/// <summary>延期、分期缴纳 (办法30 art 74): the party's application, and the answer.</summary>
/// <param name="AppliedOn">Beijing day of the written application.</param>
/// <param name="Hardship">经济困难的情况.</param>
/// <param name="Wish">What the party asks for.</param>
/// <param name="FileIds">Application and proof of hardship.</param>
internal sealed record Deferral(DateOnly AppliedOn, string Hardship, string Wish, IReadOnlyList<string> FileIds)
{
    /// <summary>The approved payments, earliest first; none where it was refused or is not answered.</summary>
    public IReadOnlyList<Instalment> Plan { get; init; } = [];

    public DateOnly? AnsweredOn { get; init; }
    public string? Answer { get; init; }
}

/// <param name="Amount">What is to be paid.</param>
/// <param name="On">The day that the notice names.</param>
/// <param name="ClockId">Its clock, which knows the shifted day.</param>
internal sealed record Instalment(Money Amount, DateOnly On, string ClockId);

/// <summary>A review or suit, as far as execution depends on it.</summary>
/// <param name="TrackId">Its side track.</param>
/// <param name="Word">行政复议 or 行政诉讼.</param>
/// <param name="From">Beijing day of the application.</param>
internal sealed record Contest(string TrackId, string Word, DateOnly From)
{
    /// <summary>Its last day; null while it runs.</summary>
    public DateOnly? Until { get; init; }

    /// <summary>Execution is stayed while it runs.</summary>
    public bool Stayed { get; init; }

    /// <summary>Last day on which its outcome can be contested; null where it ended without one.</summary>
    public DateOnly? FinalOn { get; init; }

    /// <summary>Who decided what, with the number of his paper; null while it runs, and where an older build ended it.</summary>
    public string? Result { get; init; }
}

/// <summary>What the party said to the demand, and what the agency found of it (强制法 art 36).</summary>
/// <param name="On">Beijing day on which it came in.</param>
/// <param name="Text">Its facts and reasons.</param>
/// <param name="FileIds">What it handed in.</param>
internal sealed record Objection(DateOnly On, string Text, IReadOnlyList<string> FileIds)
{
    /// <summary>Null until it is looked into.</summary>
    public DateOnly? AnsweredOn { get; init; }
    public bool Accepted { get; init; }
    public string? Answer { get; init; }
}

/// <summary>A ruling of the court that was asked to enforce.</summary>
internal sealed record CourtRuling(DateOnly On, RulingResult Result, string Number, string Reason, IReadOnlyList<string> FileIds);

internal enum RulingResult
{
    [Label("准予执行")]
    Granted,

    [Label("准予执行，加处罚款除外")]
    WithoutLateFee,

    [Label("不予执行")]
    Refused,

    /// <summary>Nothing can be found for now; the debt stays.</summary>
    [Label("终结本次执行程序")]
    Resting,

    [Label("终结执行")]
    Ended,
}

/// <summary>Money given back to the party.</summary>
internal sealed record Refund(DateOnly On, Money Amount, string VoucherNo, string ByName);

/// <summary>A decision that no longer stands as it was made (处罚法 art 48).</summary>
/// <param name="On">Beijing day from which that holds.</param>
/// <param name="How">What became of it.</param>
/// <param name="By">Which kind of body said so.</param>
/// <param name="ByName">Its name.</param>
/// <param name="Ground">The kind of fault.</param>
/// <param name="Number">Number of the paper that says so.</param>
/// <param name="Reason">The fault in words.</param>
/// <param name="Decision">The decision as it stood.</param>
internal sealed record UndoneDecision(
    DateOnly On,
    UndoneHow How,
    UndoneBy By,
    string ByName,
    UndoneGround Ground,
    string Number,
    string Reason,
    Decision Decision
)
{
    /// <summary>Its money as it was left; null where it imposed none, or stays in force.</summary>
    public FineAccount? Account { get; init; }

    /// <summary>Beijing day on which the case was closed under it; null where it was not.</summary>
    public DateOnly? ClosedOn { get; init; }

    /// <summary>How the case was archived under it; null where it was not. What follows is closed and archived by itself.</summary>
    public Archived? Archived { get; init; }

    /// <summary>The agency's own paper about it; null where it made none.</summary>
    public string? PaperId { get; init; }

    /// <summary>The facts, the number of pieces of evidence and the key of the basis on which it rested.</summary>
    public string Facts { get; init; } = "";
    public int Pieces { get; init; }
    public string? BasisKey { get; init; }

    /// <summary>Null where it cannot be taken back, and where an older build entered it.</summary>
    public CaseBeforeOutcome? Before { get; init; }
}

/// <summary>How a case stood before it followed a review or suit, so that a result that was entered wrongly can be taken back.</summary>
/// <param name="TrackId">The review or suit.</param>
/// <param name="Refunds">How many refunds it had.</param>
/// <param name="ClockIds">Its running clocks.</param>
internal sealed record CaseBeforeOutcome(
    string TrackId,
    CaseState State,
    Execution? Execution,
    Closing? Closing,
    DateOnly? PublishedOn,
    string? Unpublished,
    int Refunds,
    IReadOnlyList<string> ClockIds
);

internal enum UndoneHow
{
    [Label("变更")]
    Changed,

    [Label("撤销")]
    Revoked,

    /// <summary>It stays in force.</summary>
    [Label("确认违法")]
    HeldUnlawful,

    [Label("确认无效")]
    Void,
}

internal enum UndoneBy
{
    [Label("本机关")]
    Agency,

    [Label("复议机关")]
    ReviewBody,

    [Label("人民法院")]
    Court,
}

/// <summary>The faults that 行政诉讼法 arts 70, 75 and 77 name.</summary>
internal enum UndoneGround
{
    [Label("主要事实不清、证据不足")]
    Evidence,

    [Label("适用法律、法规错误")]
    Law,

    [Label("违反法定程序")]
    Procedure,

    [Label("超越职权")]
    BeyondPower,

    [Label("滥用职权")]
    AbuseOfPower,

    [Label("明显不当")]
    Improper,

    [Label("主体不具有资格或者没有依据")]
    NoAuthority,
}
