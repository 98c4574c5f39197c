using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Rules;
using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>Findings that the supervision rules answer: the enterprise has to explain a value that does not move, a state that does not fit, a line that is not
/// sound.</summary>
internal static class FindingEvents
{
    /// <summary>Tells a new finding, where its check pulls a trigger.</summary>
    /// <param name="audit">The act that keeps it.</param>
    /// <param name="finding">The finding.</param>
    /// <param name="rule">The settings of the check.</param>
    /// <param name="triggers">Which finding pulls which trigger.</param>
    public static AuditRecord Found(this AuditRecord audit, CheckFinding finding, PatternRule rule, TriggerRule? triggers) =>
        triggers?.OfFinding(finding.Code) is not { } pull
            ? audit
            : audit.Publish(
                new SupervisionEvent(
                    finding.Id,
                    pull.Trigger,
                    finding.OutletId,
                    finding.Factor,
                    finding.FactorName,
                    finding.FromAt,
                    finding.ToAt,
                    $"{FindingTitle.Of(finding.FactorName, finding.Name)}：{finding.Say}。{rule.Find(finding.Code)?.Cure}",
                    pull.Colour,
                    rule.Rule.Trust.Word()
                )
            );
}
