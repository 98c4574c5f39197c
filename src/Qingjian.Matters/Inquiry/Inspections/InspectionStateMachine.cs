using static Qingjian.Matters.Inquiry.Inspections.InspectionState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Where a record stands.</summary>
internal enum InspectionState
{
    [Label("制作中", Tone.Near)]
    Draft,

    /// <summary>Only amendments from now on.</summary>
    [Label("已封存", Tone.Good)]
    Sealed,

    [Label("已作废", Tone.Paused)]
    Discarded,
}

/// <summary>The state machine of an inspection record. Writing into an open record is not an action: <see cref="WriteInspection"/>,
/// <see cref="AddPhoto"/>.</summary>
internal static class InspectionStateMachine
{
    /// <summary>The actions on an inspection record.</summary>
    public static readonly StateMachine<Inspection, InspectionState> Table = new StateMachine<Inspection, InspectionState>("inspection", "笔录")
        .AllOneAtATime("检查笔录须逐件办理。")
        .UserAction<SignInspection, SignInspection.Request, SignInspection.Answer>(
            "sign",
            "签名",
            Permission.Inspect,
            From(Draft),
            SignInspection.BuildAnswer,
            path: "signatures"
        )
        .UserAction<SealInspection, SealInspection.Request, SealInspection.Answer>(
            "seal",
            "封存",
            Permission.Inspect,
            From(Draft).To(Sealed),
            SealInspection.BuildAnswer
        )
        .UserAction<DiscardInspection, ReasonRequest>("discard", "作废", Permission.Inspect, From(Draft).To(Discarded))
        .SystemAction<SealFromPhone, SealFromPhone.SignedRecord>("seal-signed", "封存", From(Draft).To(Sealed))
        .SystemAction<ContinueInOffice, PhoneRecord>("continue", "转到电脑续写", From(Draft))
        .SystemAction<AmendInspection, AmendInspection.Request>("amend", "补正", From(Sealed), Permission.Inspect);
}
