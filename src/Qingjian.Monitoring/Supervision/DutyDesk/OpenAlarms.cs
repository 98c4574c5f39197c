using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

internal sealed class OpenAlarms(MonitoringDb db) : IOpenAlarms
{
    /// <summary>Older alarms wait on the 24-hour watch's own board.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromHours(24);

    public async Task<IReadOnlyList<OpenAlarm>> ListRecent(CancellationToken ct)
    {
        var since = db.Now - MaxAge;
        var open = await db.Alarms.AsNoTracking().Where(a => a.AcknowledgedAt == null && a.At >= since).ToListAsync(ct);
        return open.ConvertAll(a => new OpenAlarm(
            a.Division,
            a.EnterpriseId,
            a.EnterpriseName,
            a.OutletId,
            MessageLevel.Rank(a.Colour),
            a.Title,
            a.Sentence,
            a.Path,
            a.At
        ));
    }
}
