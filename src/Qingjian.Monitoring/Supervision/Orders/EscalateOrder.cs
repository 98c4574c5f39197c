using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>逾期升级: an order whose answer is late is escalated through the levels of the supervision rules; at the last level it is published as
/// unanswered.</summary>
internal sealed class EscalateOrder(MonitoringDb db, DeliverOrder deliver) : EntityAction<SupervisionOrder, EscalateOrder.Late>
{
    /// <param name="Level">The level that the order is escalated to.</param>
    /// <param name="Last">Whether this is the highest level.</param>
    internal sealed record Late(OrderLevel Level, bool Last);

    public override async Task<Refusal?> Execute(SupervisionOrder entity, Late request, UnitOfWork work)
    {
        await db.Deliveries.Where(delivery => delivery.OrderId == entity.Id).LoadAsync(work.Cancellation);
        for (var step = entity.Level + 1; step <= request.Level.Level; step++)
            if (LevelWordOf(step) is { } word)
                await deliver.DeliverToLevel(entity, word, work.Cancellation);
        (entity.Level, entity.UnansweredTold) = (request.Level.Level, request.Last);
        var reached = await deliver.CanReach(entity, LevelWordOf(request.Level.Level), work.Cancellation);
        work.AddHistory(reached ? $"逾期未反馈，升级至{request.Level.Name}" : $"逾期未反馈；{request.Level.Name}没有人使用本系统，需要时请另行报告")
            .WithReason($"应于{BeijingTime.ClockOf(entity.DueAt):M月d日HH:mm}前反馈")
            .Inform("order.overdue", entity, "enterprise", LevelWordOf(request.Level.Level) ?? "county");
        var outcome = await deliver.CanReach(entity, "enterprise", work.Cancellation)
            ? $"应于{BeijingTime.ClockOf(entity.DueAt):yyyy年M月d日HH:mm}前反馈，逐级升级后仍未反馈"
            : "至今未反馈。该企业没有账号，督办单未能在系统中送达";
        if (request.Last && entity.Standing.Count > 0)
            work.Publish(
                new OrderUnanswered(
                    entity.Id,
                    entity.Number,
                    entity.OutletId,
                    entity.EnterpriseId!,
                    entity.Division,
                    $"督办单{entity.Number}（{entity.Title}）{outcome}。{entity.Summary}{DescribeRecovery(entity)}",
                    entity.DueAt,
                    [.. entity.Standing.Select(each => each.VerdictId)]
                )
            );
        return null;
    }

    /// <summary>The level to which a late order is to be escalated now; null when it is already there.</summary>
    internal static Late? FindDueEscalation(SupervisionOrder order, DateTimeOffset now, SupervisionRule rule)
    {
        if (!OrderStateMachine.WaitingStates.Contains(order.State) || now < order.DueAt)
            return null;
        var level = rule.LevelAt(now - order.DueAt);
        return level.Level > order.Level ? new(level, level.Level == rule.Levels.Max(each => each.Level)) : null;
    }

    /// <summary>The summary of an order tells only how a silence began. This sentence tells its end; empty while there is none.</summary>
    internal static string DescribeRecovery(SupervisionOrder order) =>
        order is { Trigger: "silence", Ongoing: false } ? $"数据传输已于{BeijingTime.ClockOf(order.ToAt):yyyy年M月d日HH:mm}恢复。" : "";

    internal static string? LevelWordOf(int level) =>
        level switch
        {
            1 => "county",
            2 => "city",
            3 => "province",
            _ => null,
        };
}
