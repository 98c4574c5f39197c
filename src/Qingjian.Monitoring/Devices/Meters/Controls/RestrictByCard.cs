using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Devices.Meters.Controls;

/// <summary>What a yellow or red card does to production: the stop or limit ordered with it binds the plant and is checked by its electricity like any other;
/// it ends when the card is released.</summary>
[StoredName("Qingjian.Monitoring.Meters.Controls.RestrictByCard", Title = "按红黄牌下达用电管控")]
internal sealed class RestrictByCard(MonitoringDb db, IssueControl issue, LiveSignals live) : IHear<CardRestricted>, IHear<CardLifted>
{
    public Task Hear(CardRestricted fact, CancellationToken ct) => issue.Issue(fact, ct);

    public async Task Hear(CardLifted fact, CancellationToken ct)
    {
        if (
            await db.Set<ControlOrder>().FirstOrDefaultAsync(each => each.CardId == fact.CardId && each.LiftedAt == null && each.ToAt > fact.At, ct)
            is not { } order
        )
            return;
        await db.Commit(order.Lift(fact.At, fact.At, "核查认定已改正，黄红牌解除。"), ct);
        live.Raise("controls");
    }
}
