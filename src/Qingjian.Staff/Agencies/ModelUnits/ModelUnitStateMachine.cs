using static Qingjian.Platform.Core.Workflows.Transition;
using static Qingjian.Staff.Agencies.ModelUnits.ModelUnitState;

namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>The agency applies, the bureau above scores, its leader decides.</summary>
internal static class ModelUnitStateMachine
{
    public static readonly StateMachine<ModelUnitReview, ModelUnitState> Table = new StateMachine<ModelUnitReview, ModelUnitState>("model-unit", "示范单位申报")
        .UserAction<AcceptModelUnit, EmptyRequest>("accept", "认定", Permission.DecideCases, From(Scored).To(ModelUnitState.Accepted))
        .UserAction<ScoreModelUnit, ScoreModelUnit.Request>("score", "评审", Permission.KeepStaffFiles, From(Applied, Scored).To(Scored))
        .UserAction<ReasonRequest>("refuse", "不予认定", Permission.DecideCases, From(Applied, Scored).To(Refused), guard: (review, caller) =>
            review.CheckImpartial(caller)
        )
        .UserAction<EmptyRequest>("take-back", "撤回申报", Permission.KeepStaffFiles, From(Applied, Scored).To(TakenBack), guard: (review, caller) =>
            review.OrganisationId == caller.OrganisationId ? null : Refusal.OfCaller("model-unit-other", "申报只能由申报单位撤回。")
        )
        .UserAction<WithdrawModelUnit, ReasonRequest>("withdraw", "撤销称号", Permission.DecideCases, From(ModelUnitState.Accepted).To(Withdrawn));
}
