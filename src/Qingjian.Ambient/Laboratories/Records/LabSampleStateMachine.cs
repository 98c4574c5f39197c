using static Qingjian.Ambient.Laboratories.Records.LabSampleState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Ambient.Laboratories.Records;

internal static class LabSampleStateMachine
{
    public static readonly StateMachine<LabSample, LabSampleState> Table = new StateMachine<LabSample, LabSampleState>("lab-sample", "实验室样品")
        .OnEnteringState<TimeProvider>((_, sample, now) => (sample.Since, sample.Review) = (now, sample.State is Received ? null : sample.Review))
        .UserAction<AnalyseSample, AnalyseSample.Request>("analyse", "录入分析", Permission.ReviewData, From(Received))
        .UserAction<EmptyRequest>("submit", "提交审核", Permission.ReviewData, From(Received).To(Analysed), guard: (sample, _) => CheckReadyForReview(sample))
        .UserAction<StrikeAnalysis, StrikeAnalysis.Request>("strike", "撤销一项", Permission.ReviewData, From(Received))
        .UserAction<ExplainOmission, ReasonRequest>("omit", "说明缺项", Permission.ReviewData, From(Received))
        .UserAction<ReviewLabSample, EmptyRequest>("review", "审核", Permission.ReviewData, From(Analysed).To(Reviewed))
        .UserAction<ReasonRequest>("send-back", "退回", Permission.ReviewData, From(Analysed).To(Received))
        .UserAction<SignLabReport, EmptyRequest>("sign", "签发", Permission.ApproveReports, From(Reviewed).To(LabSampleState.Issued))
        .UserAction<ReasonRequest>("return", "不予签发", Permission.ApproveReports, From(Reviewed).To(Received))
        .UserAction<CorrectLabReport, ReasonRequest>("correct", "更正", Permission.ReviewData, From(LabSampleState.Issued).To(Received))
        .UserAction<ReasonRequest>("void", "作废", Permission.ReviewData, From(Received).To(LabSampleState.Void), guard: (sample, _) =>
            sample.Reports.Count == 0 ? null : Refusal.Of("lab-reported", "该样品已出具报告，不能作废；请撤销有误的项目，再提交审核。")
        );

    // A correction may withdraw every item: the report then says so.
    private static Refusal? CheckReadyForReview(LabSample sample) =>
        sample.ListValidAnalyses() is var analyses && analyses.Count + sample.Reports.Count == 0 ? Refusal.Of("lab-no-analysis", "尚无分析结果，请先录入。")
        : analyses.Find(each => each.Controls.Any(control => control.Passed is false)) is { } failed
            ? Refusal.Of("lab-control-failed", $"{failed.Item}的质控不合格，请查明原因后重新分析，或撤销该项。")
        : sample.Omission is null && sample.DescribeMissingItems() is { } items
            ? Refusal.Of("lab-missing", $"待测项目中的{items}尚无结果，请录入，或先“说明缺项”。")
        : null;
}
