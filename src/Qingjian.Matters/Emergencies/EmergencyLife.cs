using static Qingjian.Matters.Emergencies.EmergencyState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Emergencies;

internal static class EmergencyLife
{
    public static readonly Life<Emergency, EmergencyState> Table = new Life<Emergency, EmergencyState>("emergency", "事件")
        .Act<DoStep, DoStep.Request>("step", "完成步骤", Permission.StandDuty, From(Responding))
        .Act<DraftWatchPlan, DraftWatchPlan.Request>("plan", "制定监测方案", Permission.StandDuty, From(Responding))
        .Act<AddWatchPoint, AddWatchPoint.Request>("point", "布设监测点", Permission.StandDuty, From(Responding))
        .Act<EnterRound, EnterRound.Request>("values", "录入监测结果", Permission.StandDuty, From(Responding, Over))
        .Act<AdjustWatchPoint, AdjustWatchPoint.Request>("adjust", "调整点位", Permission.StandDuty, From(Responding, Over))
        .Act<SetWatchLimit, SetWatchLimit.Request>("limit", "设定参照限值", Permission.StandDuty, From(Responding, Over))
        .Act<StrikeValue, StrikeValue.Request>("strike", "撤销监测结果", Permission.StandDuty, From(Responding, Over))
        .Act<RecordSupply, RecordSupply.Request>("supply", "登记物资", Permission.StandDuty, From(Responding, Over, Reviewed))
        .Act<RecordDrill, RecordDrill.Request>("drill", "填写演练记录", Permission.StandDuty, From(Responding, Over, Reviewed))
        .Act<ChangeLevel, ChangeLevel.Request>("level", "调整级别", Permission.DispatchTasks, From(Responding))
        .Act<ReportEmergency, ReportEmergency.Request>("report", "编发快报", Permission.StandDuty, From(Responding, Over))
        .Act<EndResponse, ReasonRequest>("end", "终止响应", Permission.DispatchTasks, From(Responding).To(Over))
        .Act<ReviewEmergency, ReviewEmergency.Request>("review", "总结", Permission.DispatchTasks, From(Over).To(Reviewed));
}
