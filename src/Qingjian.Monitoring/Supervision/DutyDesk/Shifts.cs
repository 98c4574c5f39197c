using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

internal sealed class Shifts(MonitoringDb db) : IShifts
{
    public async Task<bool> OnShiftFor(string division, CancellationToken ct)
    {
        var (caller, now) = (db.Caller, db.Now);
        if (!caller.May(Permission.StandDuty) || !division.StartsWith(caller.Division, StringComparison.Ordinal))
            return false;
        var running = await db.Shifts.AsNoTracking().Where(shift => shift.FromAt <= now && now < shift.ToAt).ToListAsync(ct);
        return running.Exists(shift => shift.Has(caller.PersonId) && division.StartsWith(shift.Area, StringComparison.Ordinal));
    }
}
