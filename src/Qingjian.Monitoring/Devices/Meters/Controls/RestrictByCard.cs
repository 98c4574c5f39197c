using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Devices.Meters.Controls;

/// <summary>What a yellow or red card does to production: the stop or limit ordered with it binds the plant and is checked by its electricity like any other;
/// it ends when the card is released.</summary>
[StoredName("Qingjian.Monitoring.Meters.Controls.RestrictByCard", Title = "按红黄牌下达用电管控")]
internal sealed class RestrictByCard(MonitoringDb db, IssueControl issue, LiveSignals live) : IHandle<CardRestricted>, IHandle<CardLifted>
{
    public Task HandleEvent(CardRestricted message, CancellationToken ct) => issue.Issue(message, ct);

    public async Task HandleEvent(CardLifted message, CancellationToken ct)
    {
        if (
            await db.Set<ControlOrder>().FirstOrDefaultAsync(each => each.CardId == message.CardId && each.LiftedAt == null && each.ToAt > message.At, ct)
            is not { } order
        )
            return;
        await db.Commit(order.Lift(message.At, message.At, "核查认定已改正，黄红牌解除。"), ct);
        live.Raise("controls");
    }
}
