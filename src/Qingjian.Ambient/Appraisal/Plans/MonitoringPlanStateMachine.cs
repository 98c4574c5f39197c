using static Qingjian.Ambient.Appraisal.Plans.MonitoringPlanState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Ambient.Appraisal.Plans;

internal static class MonitoringPlanStateMachine
{
    public static readonly StateMachine<MonitoringPlan, MonitoringPlanState> Table = new StateMachine<MonitoringPlan, MonitoringPlanState>(
        "monitoring-plan",
        "监测方案"
    )
        .OnEnteringState<TimeProvider>((_, plan, now) => plan.Since = now)
        .UserAction<PlanSite, PlanSite.Request>("plan-site", "添加点位", Permission.WriteReports, From(Draft))
        .UserAction<DropPlannedSite, DropPlannedSite.Request>("drop-site", "移除", Permission.WriteReports, From(Draft))
        .UserAction<SubmitMonitoringPlan, EmptyRequest>("submit", "提交", Permission.WriteReports, From(Draft).To(Submitted))
        .UserAction<EmptyRequest>("approve", "批准", Permission.ApproveReports, From(Submitted).To(Approved), guard: (plan, caller) =>
            caller.Is(plan.SubmitterId) ? Refusal.Of("monitoring-plan-own", "方案是您提交的，请由其他负责人批准。") : null
        )
        .UserAction<ReasonRequest>("send-back", "退回修改", Permission.ApproveReports, From(Submitted, Approved).To(Draft), guard: (plan, caller) =>
            plan.State is Approved && caller.DivisionCode == plan.Division
                ? Refusal.Of("monitoring-plan-approved", "已批准的方案是考核依据，请由上级退回。")
                : null
        );
}
