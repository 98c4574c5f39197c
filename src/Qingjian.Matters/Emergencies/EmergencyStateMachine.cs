using static Qingjian.Matters.Emergencies.EmergencyState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Emergencies;

internal static class EmergencyStateMachine
{
    public static readonly StateMachine<Emergency, EmergencyState> Table = new StateMachine<Emergency, EmergencyState>("emergency", "事件")
        .UserAction<DoStep, DoStep.Request>("step", "完成步骤", Permission.StandDuty, From(Responding))
        .UserAction<DraftWatchPlan, DraftWatchPlan.Request>("plan", "制定监测方案", Permission.StandDuty, From(Responding))
        .UserAction<AddWatchPoint, AddWatchPoint.Request>("point", "布设监测点", Permission.StandDuty, From(Responding))
        .UserAction<EnterRound, EnterRound.Request>("values", "录入监测结果", Permission.StandDuty, From(Responding, Over))
        .UserAction<AdjustWatchPoint, AdjustWatchPoint.Request>("adjust", "调整点位", Permission.StandDuty, From(Responding, Over))
        .UserAction<SetWatchLimit, SetWatchLimit.Request>("limit", "设定参照限值", Permission.StandDuty, From(Responding, Over))
        .UserAction<StrikeValue, StrikeValue.Request>("strike", "撤销监测结果", Permission.StandDuty, From(Responding, Over))
        .UserAction<RecordSupply, RecordSupply.Request>("supply", "登记物资", Permission.StandDuty, From(Responding, Over, Reviewed))
        .UserAction<RecordDrill, RecordDrill.Request>("drill", "填写演练记录", Permission.StandDuty, From(Responding, Over, Reviewed))
        .UserAction<ChangeLevel, ChangeLevel.Request>("level", "调整级别", Permission.DispatchTasks, From(Responding))
        .UserAction<ReportEmergency, ReportEmergency.Request>("report", "编发快报", Permission.StandDuty, From(Responding, Over))
        .UserAction<EndResponse, ReasonRequest>("end", "终止响应", Permission.DispatchTasks, From(Responding).To(Over))
        .UserAction<ReviewEmergency, ReviewEmergency.Request>("review", "总结", Permission.DispatchTasks, From(Over).To(Reviewed));
}
