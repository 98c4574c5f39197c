using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Devices.Meters.Controls;

/// <summary>What a warning of heavy pollution does to production: each of its levels has one order for each measure, which lasts as long as the
/// level.</summary>
[StoredName("RestrictByWarning", Title = "按重污染天气预警下达停限产指令")]
internal sealed class RestrictByWarning(MonitoringDb db, IssueControl issue, LiveSignals live) : IHandle<PollutionWarningChanged>
{
    public async Task HandleEvent(PollutionWarningChanged message, CancellationToken ct)
    {
        var ids = message.Stages.Select(stage => stage.Id).ToList();
        var ordersByStage = (await db.Set<ControlOrder>().Where(order => ids.Contains(order.StageId!)).ToListAsync(ct)).ToLookup(order => order.StageId);
        var (audits, now) = (new List<AuditRecord>(), db.Now);
        foreach (var stage in message.Stages)
        {
            // An enterprise that acknowledged the old end date must acknowledge the new one.
            var extendedIds = ordersByStage[stage.Id].Where(order => stage.To > order.ToAt && order.LiftedAt is null).Select(order => order.Id).ToList();
            foreach (var target in await db.Set<ControlTarget>().Where(each => extendedIds.Contains(each.OrderId)).ToListAsync(ct))
                (target.ReceivedAt, target.ReceivedBy) = (null, null);
            // An order that was lifted by hand stays lifted.
            foreach (var order in ordersByStage[stage.Id].Where(order => stage.To < order.ToAt || (stage.To > order.ToAt && order.LiftedAt is null)))
                audits.Add(stage.To < order.ToAt ? order.Lift(stage.To, db.Now, message.Why) : Extend(order, stage.To, message.Why));
            if (ordersByStage.Contains(stage.Id) || stage.To <= stage.From)
                continue;
            var earlierOrders = message.Recorded && stage == message.Stages[0] ? await LoadEarlierOrders(stage, now, ct) : null;
            var parts = from cut in stage.Cuts from part in ListUncoveredPeriods(stage, cut, earlierOrders, now) group cut by (cut.Percent, part.From, part.To);
            foreach (var same in parts.OrderByDescending(same => same.Key.Percent).ThenBy(same => same.Key.From))
            {
                var (order, audit) = await issue.Add(message, stage with { From = same.Key.From, To = same.Key.To }, same.Key.Percent, same, ct);
                // Mark the order as lifted, so that it stays ended when the warning is extended.
                if (order.ToAt < stage.To)
                    (order.LiftedAt, order.LiftedWhy) = (now, "此后的时段已有同等或更严格的停限产指令。");
                audits.Add(audit);
            }
        }
        if (audits.Count == 0)
            return;
        await db.CommitAll(audits, ct);
        live.Raise("controls");
        live.Raise("inbox");
    }

    // The heavy-pollution orders that bound each plant during the past part of a stage.
    private async Task<ILookup<string, ControlOrder>> LoadEarlierOrders(WarningStage stage, DateTimeOffset now, CancellationToken ct)
    {
        var (since, until) = (stage.From, stage.To < now ? stage.To : now);
        var bound = await (
            from order in db.Set<ControlOrder>().AsNoTracking()
            where order.Kind == ControlKind.HeavyPollution && order.FromAt < until && order.ToAt > since && order.ToAt > order.FromAt
            join target in db.Set<ControlTarget>() on order.Id equals target.OrderId
            orderby order.FromAt
            select new { target.EnterpriseId, Order = order }
        ).ToListAsync(ct);
        return bound.ToLookup(each => each.EnterpriseId!, each => each.Order);
    }

    // Leaves out past hours in which the plant was already under an order at least as strict; otherwise they would be assessed, and counted against it, twice.
    private static IEnumerable<(DateTimeOffset From, DateTimeOffset To)> ListUncoveredPeriods(
        WarningStage stage,
        OrderedCut cut,
        ILookup<string, ControlOrder>? earlierOrders,
        DateTimeOffset now
    )
    {
        var from = stage.From;
        foreach (var order in earlierOrders?[cut.EnterpriseId].Where(order => order.LimitShare <= 1 - cut.Percent / 100m) ?? [])
        {
            if (order.FromAt > from)
                yield return (from, order.FromAt);
            from = new[] { from, order.ToAt < now ? order.ToAt : now }.Max();
        }
        if (from < stage.To)
            yield return (from, stage.To);
    }

    private static AuditRecord Extend(ControlOrder order, DateTimeOffset until, string why)
    {
        order.ToAt = until;
        return new AuditRecord("control.extend", "control", order.Id, $"延长停限产指令 {order.Number}") { Reason = why }.AddEvidence(
            "decision",
            new { order.Number, order.ToAt }
        );
    }
}
