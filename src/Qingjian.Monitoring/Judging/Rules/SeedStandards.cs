using Qingjian.Judgement;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>The legal desk of the demo city has confirmed the standards of its outlets, so that exceedances become orders.</summary>
internal static class SeedStandards
{
    public static async Task Run(MonitoringDb db, Rulebook book, ISources sources, CancellationToken ct)
    {
        var (_, standards) = await sources.ListMonitoredScope(db.Today, ct);
        var confirmed = await db.Confirmations.Select(each => each.Digest).ToHashSetAsync(ct);
        var rules = standards.SelectMany(number => book.Rules.Where(rule => rule.Id == number).Concat(book.SupplementsOf(number)));
        foreach (var rule in rules.Where(rule => rule.IsShippedStandard && !confirmed.Contains(rule.Digest)))
        {
            db.Confirmations.Add(
                RuleConfirmation.Of(rule.Digest, rule.Path, rule.Title, "演示数据", "演示用的确认，未核对原文", db, book.ChangesSince(rule).Count())
            );
            await db.Commit(new AuditRecord("rule.confirm", "rule", rule.Digest, $"确认规则“{rule.Title}”（{rule.Document}）"), ct);
        }
    }
}
