using Qingjian.Monitoring.Judging.Rules;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>One line for the exceedances whose orders wait for a standard: the legal desk confirms it, and whoever reviews data sees why no order went
/// out.</summary>
internal sealed class HeldOrderInbox(MonitoringDb db) : IInboxSource
{
    private const string Kind = "督办暂缓";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        var mayConfirm = db.Caller.May(Permission.ConfirmRules);
        if (box != InboxBox.Todo || !(mayConfirm || db.Caller.May(Permission.ReviewData)))
            return InboxSlice.Empty;
        var ids = db.Set<HeldOrder>().Select(held => held.Id);
        var judgedTimes = await db.Verdicts.Where(verdict => ids.Contains(verdict.Id)).Select(verdict => verdict.JudgedAt).ToListAsync(ct);
        if (judgedTimes.Count == 0)
            return InboxSlice.Empty;
        var title = $"排放标准尚未确认，{judgedTimes.Count}次超标暂未下发督办单";
        var step = mayConfirm ? "核对并确认" : "请法制审核人员确认";
        // It is due at once, because the enterprise has not been told.
        var item = new InboxItem(
            Kind,
            "held-orders",
            title,
            step,
            "自动监测",
            judgedTimes.Min(),
            BeijingTime.EndOf(BeijingTime.DayOf(judgedTimes.Min())),
            "待法制确认",
            "/rules/needed"
        );
        return new(max == 0 ? [] : [item], 1);
    }
}
