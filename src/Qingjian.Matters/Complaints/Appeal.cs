namespace Qingjian.Matters.Complaints;

internal enum AppealStage
{
    /// <summary>信访工作条例 art 35, by the body above the one that replied.</summary>
    [Label("复查")]
    Review,

    /// <summary>Art 36, by the next higher body; its opinion is final.</summary>
    [Label("复核")]
    Recheck,
}

internal enum AppealResult
{
    [Label("维持")]
    Upheld,

    [Label("变更")]
    Changed,

    [Label("撤销")]
    Quashed,
}

/// <summary>The informant's request that a higher body look at the answer again, and what that body said. Days are Beijing days.</summary>
/// <param name="Body">Who is asked.</param>
/// <param name="AnswerBy">Last moment for its opinion.</param>
internal sealed record Appeal(AppealStage Stage, string Body, DateOnly AskedOn, DateTimeOffset? AnswerBy)
{
    public AppealResult? Result { get; init; }
    public string? Opinion { get; init; }

    /// <summary>Day on which the informant received the opinion; null while it is awaited.</summary>
    public DateOnly? ToldOn { get; init; }

    /// <summary>The limit for asking, in <c>law/deadlines</c>.</summary>
    public static string LimitOf(AppealStage stage) => stage == AppealStage.Review ? "petition_review" : "petition_recheck";
}
