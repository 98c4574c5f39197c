using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health.Alarms;

/// <summary>Sends the alarm of a held clock and of its end. <see cref="RaiseAlarms"/> cannot, because it is a job and waits meanwhile.</summary>
internal sealed class ClockHoldNotifier(PlatformDb db, AlarmNotifier notifier) : IClockHoldListener
{
    public async Task OnHoldChanged(bool held, CancellationToken ct)
    {
        // An alarm scheduled by the wrong clock would be sent only when that day comes. Quiet hours and pauses never last a day, so anything later is
        // rescheduled.
        var (now, tooLate) = (db.Now, db.Now.AddDays(1));
        await db
            .Messages.Where(message => message.Kind == AlarmNotifier.Kind && message.NextAt > tooLate)
            .ExecuteUpdateAsync(set => set.SetProperty(message => message.NextAt, now), ct);
        await notifier.Add("服务器日期待确认", grave: true, ended: !held, ct);
    }
}
