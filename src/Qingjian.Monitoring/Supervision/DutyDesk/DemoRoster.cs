using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Gives the demo city's bureau a roster from a week back to a month ahead, once, so that its 24-hour watch is staffed on any day the demo is
/// shown.</summary>
internal sealed class DemoRoster(MonitoringDb db, IOfficers officers)
{
    private static readonly PlanShifts.ShiftPattern[] Turns = [new("白班", new(8, 0), 12), new("夜班", new(20, 0), 12)];

    public async Task Run(string division, CancellationToken ct)
    {
        if (await db.Shifts.AnyAsync(ct) || await officers.FindCovering(division, OrganisationKind.Bureau, ct) is not { } bureau)
            return;
        var people = (await officers.ListQualified(division, db.Now, ct)).Select(officer => new OnDuty(officer.PersonId, officer.Name)).Take(6).ToList();
        var today = db.Today;
        if (!PlanShifts.Plan(today.AddDays(-7), today.AddDays(30), Turns, people, people.Count >= 4 ? 2 : 1).Try(out var planned, out _))
            return;
        db.Shifts.AddRange(planned.Select(shift => RosterActions.ToDutyShift(bureau, shift, db.Caller.Name, db.Now)));
        await db.Commit(new AuditRecord("duty.roster", "organisation", bureau.Id, $"{bureau.ShortName}演示排班{planned.Count}班"), ct);
    }
}
