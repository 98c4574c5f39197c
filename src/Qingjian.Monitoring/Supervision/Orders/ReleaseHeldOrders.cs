using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Rules;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Issues the orders that waited for a standard once it is confirmed, however long that took. One whose verdict no longer stands is dropped.</summary>
[Job("标准确认后下发督办单")]
internal sealed class ReleaseHeldOrders(MonitoringDb db, IRuleConfirmations confirmations, IssueOrder issue) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(10);

    public async Task Run(CancellationToken ct)
    {
        var held = await db.Set<HeldOrder>().AsNoTracking().OrderBy(each => each.Id).ToListAsync(ct);
        if (held.Count == 0)
            return;
        var missing = (await confirmations.ListUnconfirmed([.. held.SelectMany(each => each.Standards).Distinct()], ct))
            .Select(rule => rule.Digest)
            .ToHashSet();
        foreach (var ready in held.Where(each => !missing.Overlaps(each.Standards)))
        {
            if (await db.Verdicts.AsNoTracking().FirstOrDefaultAsync(each => each.Id == ready.Id && each.SupersededAt == null, ct) is { } verdict)
                await issue.Release(verdict.ToEvent(ready.Trigger), ct);
            await db.Set<HeldOrder>().Where(each => each.Id == ready.Id).ExecuteDeleteAsync(ct);
            db.ChangeTracker.Clear();
        }
        await db.Set<HeldOrder>().Where(each => !db.Verdicts.Any(verdict => verdict.Id == each.Id && verdict.SupersededAt == null)).ExecuteDeleteAsync(ct);
    }
}
