using Qingjian.Judgement;
using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>The words in which an enterprise is asked. They name no check, no threshold and no suspicion.</summary>
internal sealed class DraftQuestion(MonitoringDb db, Rulebook book)
{
    public int AnswerHours => book.SupervisionOn(db.Today)?.EnterpriseAnswerHours ?? 24;

    public static string SubjectOf(GatheredMatter matter) =>
        $"{(matter.Leading.Factor.Length > 0 ? matter.Leading.FactorName : "")}"
        + (matter.Scored.Cause.Kind == AnomalyKind.Maintenance ? matter.Scored.Cause.Name : "监测数据异常");

    /// <summary>Null for a cause that suggests tampering, because a question would warn the enterprise.</summary>
    public static string? DraftText(GatheredMatter matter) =>
        matter.Scored.Cause.Kind == AnomalyKind.Tampering
            ? null
            : $"你单位{matter.Leading.OutletName}在{BeijingTime.ClockOf(matter.Findings[0].FromAt):M月d日H时}"
                + $"至{BeijingTime.ClockOf(matter.Findings.Max(f => f.ToAt)):M月d日H时}期间出现{SubjectOf(matter)}。{matter.Scored.Cause.Ask}";
}
