using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Ends an alarm when the last of its orders is decided, so that nobody has to close the same matter twice.</summary>
[StoredName("Qingjian.Monitoring.DutyDesk.EndAlarms", Title = "随督办单结束报警")]
internal sealed class EndAlarms(MonitoringDb db, LiveSignals live) : IHandle<OrderDecided>
{
    public async Task HandleEvent(OrderDecided message, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(message);
        var openAlarms = await db
            .Alarms.Where(a => a.OutletId == message.OutletId && a.AcknowledgedAt == null && a.AwaitedOrders != null)
            .OrderBy(a => a.Position)
            .ToListAsync(ct);
        var key = DutyAlarm.OrderKey(message.Trigger, message.Factor, message.Day);
        var audits = new List<AuditRecord>();
        foreach (var alarm in openAlarms)
        {
            var awaited = alarm.AwaitedOrders!.Split('\n', StringSplitOptions.RemoveEmptyEntries).ToList();
            if (awaited.RemoveAll(each => each == key || each == message.OrderId) == 0)
                continue;
            alarm.AwaitedOrders = string.Join('\n', awaited);
            if (awaited.Count == 0)
                (alarm.AcknowledgedAt, alarm.AcknowledgedBy, alarm.Note) = (db.Now, "系统", $"{message.Sentence}，报警随之结束。");
            var title = awaited.Count == 0 ? "报警随督办单结束" : "报警的部分督办单已处理";
            audits.Add(new("duty.alarm.decided", "duty-alarm", alarm.Id, $"{title}：{alarm.EnterpriseName} {alarm.Title}") { Rows = [alarm] });
        }
        if (audits.Count == 0)
            return;
        await db.CommitAll([.. audits], ct);
        live.Raise("duty");
    }
}
