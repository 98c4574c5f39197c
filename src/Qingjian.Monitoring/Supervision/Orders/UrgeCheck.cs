using Qingjian.Judgement.Supervision;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>催办核查: automatic urging, level by level, when a bureau has not checked an answer in time.</summary>
internal sealed class UrgeCheck(MonitoringDb db, DeliverOrder deliver) : EntityAction<SupervisionOrder, UrgeCheck.Late>
{
    /// <param name="Level">The level that urges.</param>
    internal sealed record Late(OrderLevel Level);

    public override async Task<Refusal?> Execute(SupervisionOrder entity, Late request, UnitOfWork work)
    {
        entity.Level = request.Level.Level;
        (entity.Urged, entity.UrgedAt) = (entity.Urged + 1, work.Now);
        await db.Deliveries.Where(delivery => delivery.OrderId == entity.Id).LoadAsync(work.Cancellation);
        var to = request.Level.Level >= 3 ? "province" : "city";
        await deliver.DeliverToLevel(entity, to, work.Cancellation);
        var reached = await deliver.CanReach(entity, to, work.Cancellation);
        work.AddHistory(reached ? $"核查逾期，由{request.Level.Name}催办" : "核查逾期，系统自动催办")
            .WithReason($"应于{BeijingTime.ClockOf(entity.CheckDueAt!.Value):M月d日HH:mm}前核查")
            .Inform("order.urged", entity, "county", to);
        return null;
    }

    /// <summary>The level that urges now; null when it has urged already. The city urges at once, the province as much later as it takes over from the
    /// city.</summary>
    internal static Late? FindDueUrge(SupervisionOrder order, DateTimeOffset now, SupervisionRule rule)
    {
        if (order.CheckDueAt is not { } due || now < due)
            return null;
        var higherLevels = rule.Levels.Where(level => level.Level >= 2).OrderBy(level => level.Level).ToList();
        if (higherLevels.Count == 0)
            return null;
        var level = higherLevels.Last(each => now - due >= TimeSpan.FromHours(each.AfterHours - higherLevels[0].AfterHours));
        return level.Level > order.Level ? new(level) : null;
    }
}
