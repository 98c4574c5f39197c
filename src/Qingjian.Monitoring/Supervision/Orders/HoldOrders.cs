using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Rules;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Keeps an order from resting on a shipped standard that nobody of the bureau has confirmed.</summary>
internal sealed class HoldOrders(MonitoringDb db, Rulebook book, IRuleConfirmations confirmations, LiveSignals live)
{
    /// <summary>Whether the order for a verdict has to wait. If so, it is noted for <see cref="ReleaseHeldOrders"/>.</summary>
    public async Task<bool> HoldIfUnconfirmed(string verdictId, string trigger, CancellationToken ct)
    {
        if (await db.Verdicts.AsNoTracking().FirstOrDefaultAsync(each => each.Id == verdictId, ct) is not { } verdict)
            return false;
        var missing = await confirmations.ListUnconfirmed(await ListRuleDigests(verdict, ct), ct);
        var standards = missing.Where(rule => book.Find(rule.Digest)!.IsShippedStandard).ToList();
        if (standards.Count == 0)
            return false;
        if (await db.Set<HeldOrder>().AnyAsync(held => held.Id == verdictId, ct))
            return true;
        db.Add(
            new HeldOrder
            {
                Id = verdictId,
                Trigger = trigger,
                Standards = standards.ConvertAll(rule => rule.Digest),
            }
        );
        var title = $"{string.Join('、', standards.Select(rule => rule.Document))}尚未确认，暂缓下发督办单";
        await db.Commit(new AuditRecord("order.hold", "verdict", verdictId, title), ct);
        live.Raise("inbox");
        return true;
    }

    // A verdict of repeated exceedance cites only its own rule, but it counts the enterprise's exceedances whose orders are held, so their standards apply.
    private async Task<List<string>> ListRuleDigests(VerdictRecord verdict, CancellationToken ct)
    {
        if (verdict.Reason != "persistent")
            return VerdictRecord.ReadRuleDigests(verdict.Canonical);
        var heldOrders = db.Set<HeldOrder>().Where(held => db.Verdicts.Any(each => each.Id == held.Id && each.EnterpriseId == verdict.EnterpriseId));
        return [.. (await heldOrders.AsNoTracking().ToListAsync(ct)).SelectMany(held => held.Standards).Distinct()];
    }
}
