using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Ends the event of an order when the values are back within the limit or the logger reports again. The order itself stays: what happened still has
/// to be explained, and judging anew never silently removes an order that was issued. Only an order that rested on imported values which no longer support it
/// is withdrawn, with that reason.</summary>
[StoredName("Qingjian.Monitoring.Supervision.EndEvent", Title = "结束督办事项")]
internal sealed class EndEvent(MonitoringDb db, Rulebook book, Workflow<SupervisionOrder> workflow)
    : IHandle<ExceedanceEnded>,
        IHandle<LinkBack>,
        IHandle<SupervisionEventEnded>
{
    public async Task HandleEvent(ExceedanceEnded message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var (today, dayBefore) = (BeijingTime.DayOf(message.At), BeijingTime.DayOf(message.At).AddDays(-1));
        var orders = await db
            .Orders.Where(o => o.OutletId == message.OutletId && o.Factor == message.Factor && (o.Day == today || o.Day == dayBefore))
            .ToListAsync(ct);
        foreach (var order in orders)
        {
            if (message.Withdrawn is { } verdict)
            {
                if (order.Occurrences.All(each => each.VerdictId != verdict || each.Withdrawn is not null))
                    continue;
                order.Occurrences = [.. order.Occurrences.Select(each => each.VerdictId == verdict ? each with { Withdrawn = message.Sentence } : each)];
                await db.UpdateSummary(order, ct);
                if (book.SupervisionOn(BeijingTime.DayOf(order.IssuedAt))?.FindTrigger(order.Trigger) is var (trigger, _))
                    order.Title = IssueOrder.FormatTitle(order.FactorName, trigger, order.Standing.Count);
                if (order.Standing.Count == 0)
                    order.Ongoing = false;
                var groundless = order.Standing.Count == 0 && !OrderStateMachine.DoneStates.Contains(order.State) && await WasImported(verdict, ct);
                var reviewNote = order.Standing.Count == 0 && !groundless ? "；原判定均已变更，请核查人员撤销或办结本单" : "";
                await workflow.Commit(order, workflow.BeginChange(order, "rejudged", $"数据或标记变更后重新判定：{message.Sentence}{reviewNote}", ct));
                if (groundless)
                    await workflow.Run<WithdrawOrder, CheckOrder.Request>(order, new(order.Version, ReissueOrder.GroundlessReason), ct);
            }
            else
            {
                // An earlier hour that arrives late does not end an event that is going on now.
                if (!order.Ongoing || order.Trigger == "day_exceeded" || (order.OfVerdicts && order.ToAt > message.At))
                    continue;
                order.Ongoing = false;
                await RecordEnd(order, $"数值已恢复：{message.Sentence}", ct);
            }
        }
    }

    public async Task HandleEvent(SupervisionEventEnded message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var orders = await db
            .Orders.Where(o => o.OutletId == message.OutletId && o.Factor == message.Factor && o.Trigger == message.Trigger && o.Ongoing)
            .ToListAsync(ct);
        foreach (var order in orders)
        {
            order.Ongoing = false;
            await RecordEnd(order, message.Sentence, ct);
        }
    }

    private async Task<bool> WasImported(string verdictId, CancellationToken ct) =>
        await db.Verdicts.AsNoTracking().FirstOrDefaultAsync(v => v.Id == verdictId, ct) is { } verdict && verdict.FileIds().Count > 0;

    // A warning has done its work when what it warned of is over; an order still has to be explained.
    private Task RecordEnd(SupervisionOrder order, string title, CancellationToken ct) =>
        order.State == OrderState.Reminded
            ? workflow.Run<CloseOrder, CloseOrder.Result>(order, new(title, $"预警事项结束，自动办结：{title}"), ct)
            : workflow.Commit(order, workflow.BeginChange(order, "ended", title, ct));

    public async Task HandleEvent(LinkBack message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var day = BeijingTime.DayOf(message.Since);
        if (
            await db.Orders.FirstOrDefaultAsync(o => o.OutletId == message.OutletId && o.Trigger == "silence" && o.Day == day && o.Ongoing, ct) is not { } order
        )
            return;
        order.Ongoing = false;
        order.ToAt = message.At;
        order.Occurrences = [.. order.Occurrences.Select(each => each.VerdictId == message.SilenceId ? each with { To = message.At } : each)];
        await workflow.Commit(order, workflow.BeginChange(order, "ended", $"数据传输已于{BeijingTime.ClockOf(message.At):M月d日HH:mm}恢复", ct));
    }
}
