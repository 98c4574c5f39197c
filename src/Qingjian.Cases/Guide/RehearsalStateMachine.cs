using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Platform.Operations.Guide;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Guide;

/// <summary>One stage of a rehearsal, with the permission and the role that its action has in a real case.</summary>
/// <param name="Act">Name of the stage's action.</param>
internal sealed record RehearsalStage(RehearsalState State, TrialStage Stage, string Act, string Word, Permission Duty, CaseRoleKind? Role = null);

internal static class RehearsalStateMachine
{
    /// <summary>The stages in the order in which a case passes them.</summary>
    public static readonly RehearsalStage[] Stages =
    [
        new(RehearsalState.Clue, TrialStage.Clue, "dispatch", "受理工单并派发", Permission.DispatchTasks),
        new(RehearsalState.Inspection, TrialStage.Inspection, "inspect", "现场检查", Permission.Inspect, CaseRoleKind.Investigator),
        new(RehearsalState.Endorsement, TrialStage.Inspection, "endorse", "签署机构意见", Permission.DispatchTasks),
        new(RehearsalState.Filing, TrialStage.Filing, "approve-filing", "批准立案", Permission.ApproveFiling, CaseRoleKind.FilingApprover),
        new(RehearsalState.Investigation, TrialStage.Investigation, "investigate", "调查取证", Permission.InvestigateCases, CaseRoleKind.Investigator),
        new(RehearsalState.Review, TrialStage.Review, "review", "审查通过", Permission.ReviewCases, CaseRoleKind.Reviewer),
        new(RehearsalState.Notice, TrialStage.Notice, "notify", "事先告知", Permission.InvestigateCases, CaseRoleKind.Investigator),
        new(RehearsalState.LegalReview, TrialStage.LegalReview, "legal-review", "法制审核", Permission.LegalReview, CaseRoleKind.LegalReviewer),
        new(RehearsalState.Decision, TrialStage.Decision, "decide", "作出决定", Permission.DecideCases, CaseRoleKind.Decider),
        new(RehearsalState.Service, TrialStage.Service, "publish", "送达并公开", Permission.Publish),
    ];

    public static readonly StateMachine<Rehearsal, RehearsalState> Table = Stages
        .Aggregate(new StateMachine<Rehearsal, RehearsalState>("rehearsal", "演练"), (stateMachine, stage) =>
            stateMachine.UserAction<PassRehearsalStage, EmptyRequest>(stage.Act, stage.Word, stage.Duty, From(stage.State).To(stage.State + 1))
        )
        .UserAction<ReasonRequest>("abandon", "中止演练", Permission.ManagePeople, From([.. Stages.Select(stage => stage.State)]).To(RehearsalState.Abandoned));

    /// <summary>Returns null for a rehearsal that has ended.</summary>
    public static RehearsalStage? FindStage(RehearsalState state) => Array.Find(Stages, stage => stage.State == state);
}
