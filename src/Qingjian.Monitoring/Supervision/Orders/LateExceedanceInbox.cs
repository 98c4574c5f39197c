using Qingjian.Judgement.Limits;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>One line for the exceedances that were judged in the last week, too late for an order, in the inbox of whoever reviews data.</summary>
internal sealed class LateExceedanceInbox(MonitoringDb db, IOptions<JudgementOptions> options) : IInboxSource
{
    private const string Kind = "补判超标";
    private const int DaysShown = 7;

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ReviewData))
            return InboxSlice.Empty;
        var within = options.Value.OrderWithin;
        var (since, before) = (db.Now.AddDays(-DaysShown), db.Now - within);
        var late = await db
            .Verdicts.Where(v => v.Reason == "exceeded" && v.JudgedAt > since && v.SupersededAt == null && v.StartAt < before)
            .Where(v => !db.Orders.Any(o => o.OutletId == v.OutletId && o.Factor == v.Factor && o.FromAt <= v.StartAt && v.StartAt < o.ToAt))
            .Select(v => new
            {
                v.Id,
                v.EnterpriseName,
                v.Period,
                v.StartAt,
                v.JudgedAt,
            })
            .ToListAsync(ct);
        late.RemoveAll(v => v.JudgedAt - v.StartAt.AddHours(v.Period == LimitPeriod.Day ? 24 : 1) <= within);
        // Asked for this order, SQLite reads the verdicts of all years.
        late = [.. late.OrderBy(v => v.StartAt).ThenBy(v => v.Id, StringComparer.Ordinal)];
        if (late.Count == 0)
            return InboxSlice.Empty;
        var firms = late.Select(v => v.EnterpriseName).Distinct().ToList();
        var title = string.Join('、', firms.Take(3)) + (firms.Count > 3 ? $"等{firms.Count}家" : "");
        var path = $"/verdicts?state=exceeded&from={BeijingTime.DayOf(late[0].StartAt):yyyy-MM-dd}&to={BeijingTime.DayOf(late[^1].StartAt):yyyy-MM-dd}";
        var item = new InboxItem(Kind, late[0].Id, title, "查看判定", "自动监测", late.Max(v => v.JudgedAt), DueAt: null, "未督办", path)
        {
            Matter = $"近{DaysShown}天补判出{late.Count}次超标，未下发督办单",
        };
        return new(max > 0 ? [item] : [], 1);
    }
}
