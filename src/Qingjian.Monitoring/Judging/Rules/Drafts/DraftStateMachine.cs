using static Qingjian.Monitoring.Judging.Rules.Drafts.DraftState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Where a draft of a rule stands.</summary>
internal enum DraftState
{
    /// <summary>Written, not in force.</summary>
    [Label("草案", Tone.Near)]
    Draft = 1,

    /// <summary>In force from its day on.</summary>
    [Label("已施行", Tone.Good)]
    Enacted = 2,

    /// <summary>Given up.</summary>
    [Label("已撤回")]
    Withdrawn = 3,
}

/// <summary>The state machine of a draft.</summary>
internal static class DraftStateMachine
{
    /// <summary>The actions on a draft.</summary>
    public static readonly StateMachine<RuleDraft, DraftState> Table = new StateMachine<RuleDraft, DraftState>(
        "rule-draft",
        "规则草案",
        refusal: "draft-ended",
        topic: "rules",
        auditPrefix: "draft"
    )
        .SystemAction<TryDraft, TryDraft.Request>("try", "试算", From(Draft), Permission.ConfirmRules)
        .SystemAction<EnactDraft, ReasonRequest>("enact", "施行", From(Draft).To(Enacted), Permission.ReadDrafts)
        .UserAction<WithdrawDraft, ReasonRequest>("withdraw", "撤回", Permission.ReadDrafts, From(Draft).To(Withdrawn));

    /// <summary>Records who ended the draft, when and on what decision.</summary>
    public static void End(this RuleDraft draft, UnitOfWork work) =>
        (draft.EndedBy, draft.EndedByName, draft.EndedAt, draft.EndReason) = (work.Caller.PersonId, work.Caller.Name, work.Now, work.Audit.Reason);
}
