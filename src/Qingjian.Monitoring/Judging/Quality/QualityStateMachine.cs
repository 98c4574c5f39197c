using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>Where a record of a check stands.</summary>
internal enum QualityState
{
    /// <summary>What follows from it takes effect.</summary>
    [Label("有效", Tone.Accent)]
    Standing = 1,

    /// <summary>Entered by the enterprise; has no effect yet, so that an enterprise cannot invalidate its own data.</summary>
    [Label("待审核", Tone.Near)]
    Waiting = 2,

    [Label("不予采纳", Tone.Paused)]
    Refused = 3,
}

/// <summary>The state machine of a quality check record.</summary>
internal static class QualityStateMachine
{
    /// <summary>The actions on a quality check record.</summary>
    public static readonly StateMachine<QualityCheck, QualityState> Table = new StateMachine<QualityCheck, QualityState>(
        "quality-check",
        "质控记录",
        refusal: "check-decided",
        topic: "quality",
        auditPrefix: "quality"
    )
        .UserAction<AcceptCheck, ReasonRequest>("accept", "采纳", Permission.ReviewData, From(QualityState.Waiting).To(QualityState.Standing))
        .UserAction<RefuseCheck, ReasonRequest>(
            "refuse",
            "不予采纳",
            Permission.ReviewData,
            From(QualityState.Waiting, QualityState.Standing).To(QualityState.Refused)
        );
}
