using static Qingjian.Insight.Evaluation.Concluding.EvaluationState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.Evaluation.Concluding;

internal static class EvaluationStateMachine
{
    public static readonly StateMachine<ConcludedEvaluation, EvaluationState> Table = new StateMachine<ConcludedEvaluation, EvaluationState>(
        "evaluation",
        "效能评估"
    )
        .UserAction<AssignImprovement, AssignImprovement.Request>("assign", "交办改进事项", Permission.ApproveReports, From(Concluded, Assigned).To(Assigned))
        .UserAction<ReasonRequest>("withdraw", "作废", Permission.ApproveReports, From(Concluded).To(Withdrawn), guard: (evaluation, caller) =>
            evaluation.CheckMayChange(caller)
        );
}
