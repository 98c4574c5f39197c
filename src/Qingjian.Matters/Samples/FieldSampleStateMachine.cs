using static Qingjian.Matters.Samples.FieldSampleState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Samples;

internal static class FieldSampleStateMachine
{
    // A sample with a result cannot be voided, because that would be a way to avoid notifying the result.
    public static readonly StateMachine<FieldSample, FieldSampleState> Table = new StateMachine<FieldSample, FieldSampleState>("field-sample", "样品")
        .UserAction<ReceiveSample, ReceiveSample.Request>("receive", "实验室接收", Permission.HandleTasks, From(Taken, HandedOver).To(Received))
        .UserAction<HandOverSample, HandOverSample.Request>("hand-over", "交接", Permission.HandleTasks, From(Taken, HandedOver).To(HandedOver))
        .SystemAction<HandOverFromPhone, SampleHandover>("hand-over-by-phone", "交接", From(Taken, HandedOver).To(HandedOver))
        .SystemAction<HandOverFromPhone, SampleHandover>("hand-over-late", "补记交接", From(Received, Reported, Told))
        .UserAction<TellSampleResult, TellSampleResult.Request>("tell", "告知当事人", Permission.HandleTasks, From(Reported).To(Told))
        .UserAction<ReportSample, ReportSample.Request>("report", "登记结果", Permission.HandleTasks, From(Received).To(Reported))
        .UserAction<ReportSample, ReportSample.Request>("correct", "更正结果", Permission.HandleTasks, From(Reported, Told).To(Reported))
        .UserAction<ReasonRequest>(
            "void",
            "作废",
            Permission.HandleTasks,
            From(Taken, HandedOver, Received).To(FieldSampleState.Void),
            guard: (sample, caller) =>
                caller.IsAmong(sample.OfficerIds) || caller.May(Permission.DispatchTasks)
                    ? null
                    : Refusal.Of("sample-officers", "样品由采样的执法人员或执法负责人作废。")
        );
}
