using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Publishes each finding of a recurring check once. Findings that the rules do not answer, that are too old to act on or that an order already holds
/// are skipped, so that checking again writes nothing.</summary>
internal sealed class PublishEvents(MonitoringDb db, Rulebook book, IOptions<JudgementOptions> options)
{
    public async Task PublishOnce(SupervisionEvent found, CancellationToken ct)
    {
        if (book.SupervisionOn(db.Today)?.FindTrigger(found.Trigger) is not var (trigger, _) || db.Now - found.To > options.Value.OrderWithin)
            return;
        // An event that was already published is nearly always in the newest order.
        var pastOccurrences = QueryOrders(found.Trigger, found.OutletId, found.Factor).OrderByDescending(order => order.Day).Select(order => order.Occurrences);
        foreach (var some in new[] { pastOccurrences.Take(1), pastOccurrences })
            if ((await some.ToListAsync(ct)).Exists(occurrences => occurrences.Any(each => each.VerdictId == found.EventId)))
                return;
        await db.Commit(new AuditRecord("supervision.event", "outlet", found.OutletId, $"{trigger.Name}：{found.Sentence}").Publish(found), ct);
    }

    /// <summary>Publishes the end of an event, if an order still shows it as ongoing.</summary>
    public async Task PublishEnd(string trigger, string outletId, string factor, string sentence, CancellationToken ct)
    {
        if (!await QueryOrders(trigger, outletId, factor).AnyAsync(order => order.Ongoing, ct))
            return;
        await db.Commit(
            new AuditRecord("supervision.event.end", "outlet", outletId, sentence).Publish(
                new SupervisionEventEnded(trigger, outletId, factor, db.Now, sentence)
            ),
            ct
        );
    }

    private IQueryable<SupervisionOrder> QueryOrders(string trigger, string outletId, string factor) =>
        db.Orders.AsNoTracking().Where(order => order.OutletId == outletId && order.Trigger == trigger && order.Factor == factor);
}
