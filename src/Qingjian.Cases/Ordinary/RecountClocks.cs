using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>Recalculates the running deadlines of cases, and the due dates shown in their inbox lines.</summary>
internal sealed class RecountClocks(MattersDb db, SubProcedureStore procedures) : IRunningDeadlines
{
    private IQueryable<DeadlineInstance> RunningClocks => db.Set<DeadlineInstance>().IgnoreQueryFilters().Where(c => c.DoneOn == null);

    public Task<IReadOnlyList<MovedDeadline>> Recount(Rulebook book, string reason, CancellationToken ct) => Recount(RunningClocks, book, reason, ct);

    // All moved deadlines are written in one commit, which blocks every other writer on SQLite.
    public Task<IReadOnlyList<MovedDeadline>> RecountWaiting(Rulebook book, string reason, CancellationToken ct)
    {
        var waiting = RunningClocks.Where(c => c.Provisional || c.DueOn == null).Select(c => c.OwnerId);
        return Recount(RunningClocks.Where(c => waiting.Contains(c.OwnerId)), book, reason, ct);
    }

    private async Task<IReadOnlyList<MovedDeadline>> Recount(IQueryable<DeadlineInstance> running, Rulebook book, string reason, CancellationToken ct)
    {
        var today = db.Today;
        var clocks = await running.OrderBy(c => c.Position).ThenBy(c => c.OpenedAt).ToListAsync(ct);
        var moved = new List<(DeadlineInstance Clock, string Was)>();
        // A paused clock is recalculated when it resumes, unless it had expired before the pause.
        foreach (var clock in clocks.Where(clock => clock.DueOn is not null || clock.Pauses.All(p => p.Until is not null || p.From > clock.NotBefore)))
        {
            var oldDeadline = clock.Shown;
            Clocks.Recount(clock, book, today, reason);
            if (clock.Shown != oldDeadline)
                moved.Add((clock, oldDeadline));
        }
        var ids = moved.Select(each => each.Clock.OwnerId).Distinct().ToList();
        var owners = await db.Set<Case>().IgnoreQueryFilters().Where(c => ids.Contains(c.Id)).ToDictionaryAsync(c => c.Id, ct);
        var clocksByOwner = clocks.ToLookup(clock => clock.OwnerId);
        foreach (var caseFile in owners.Values)
            caseFile.UpdateDueDates([.. clocksByOwner[caseFile.Id]]);
        var names = owners.Values.ToDictionary(caseFile => caseFile.Id, caseFile => caseFile.Number.Length > 0 ? caseFile.Number : caseFile.Title);
        foreach (
            var name in moved.Where(each => each.Clock.OwnerType != "case").Select(each => new TrackName(each.Clock.OwnerType, each.Clock.OwnerId)).Distinct()
        )
            if (await procedures.Find(name, ct) is { } procedure)
            {
                procedure.RecordActivity(procedure.ActedAt, clocksByOwner[procedure.Id]);
                names[procedure.Id] = procedure.CaseNumber;
            }
        return [.. moved.Select(each => RecordMove(each.Clock, each.Was))];

        MovedDeadline RecordMove(DeadlineInstance clock, string oldDeadline)
        {
            db.Note(
                new AuditRecord(
                    $"{clock.OwnerType}.recount",
                    clock.OwnerType,
                    clock.OwnerId,
                    $"{reason}，“{clock.Name}”的期限由{oldDeadline}重算为{clock.Shown}"
                )
            );

            return new(clock.OwnerType, clock.OwnerId, names.GetValueOrDefault(clock.OwnerId, ""), clock.Name, oldDeadline, clock.Shown);
        }
    }
}
