using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>Publishes the findings that the supervision rules react to: the enterprise has to explain a constant value, an inconsistent state or a faulty
/// connection.</summary>
internal static class FindingEvents
{
    /// <summary>Publishes a supervision event for a new finding if its check has a trigger.</summary>
    /// <param name="audit">The audit record of the action that stores the finding.</param>
    /// <param name="finding">The finding.</param>
    /// <param name="rule">The settings of the check.</param>
    /// <param name="triggers">Maps findings to triggers.</param>
    public static AuditRecord PublishFinding(this AuditRecord audit, CheckFinding finding, PatternRule rule, TriggerRule? triggers) =>
        triggers?.FindForFinding(finding.Code) is not { } findingTrigger
            ? audit
            : audit.Publish(
                new SupervisionEvent(
                    finding.Id,
                    findingTrigger.Trigger,
                    finding.OutletId,
                    finding.Factor,
                    finding.FactorName,
                    finding.FromAt,
                    finding.ToAt,
                    $"{FindingTitle.Format(finding.FactorName, finding.Name)}：{finding.Say}。{rule.Find(finding.Code)?.Cure}",
                    findingTrigger.Colour,
                    rule.Rule.Trust.Word()
                )
            );
}
