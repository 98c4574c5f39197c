using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>Recalculates the running deadlines of cases, and the due dates shown in their inbox lines.</summary>
internal sealed class RecountClocks(MattersDb db, SubProcedureStore procedures) : IRunningDeadlines
{
    private IQueryable<DeadlineInstance> Running => db.Set<DeadlineInstance>().IgnoreQueryFilters().Where(c => c.DoneOn == null);

    public Task<IReadOnlyList<MovedDeadline>> Recount(Rulebook book, string because, CancellationToken ct) => Recount(Running, book, because, ct);

    // All moved deadlines are written in one commit, which blocks every other writer on SQLite.
    public Task<IReadOnlyList<MovedDeadline>> RecountWaiting(Rulebook book, string because, CancellationToken ct)
    {
        var waiting = Running.Where(c => c.Provisional || c.DueOn == null).Select(c => c.OwnerId);
        return Recount(Running.Where(c => waiting.Contains(c.OwnerId)), book, because, ct);
    }

    private async Task<IReadOnlyList<MovedDeadline>> Recount(IQueryable<DeadlineInstance> running, Rulebook book, string because, CancellationToken ct)
    {
        var today = db.Today;
        var clocks = await running.OrderBy(c => c.Position).ThenBy(c => c.OpenedAt).ToListAsync(ct);
        var moved = new List<(DeadlineInstance Clock, string Was)>();
        // A paused clock is recalculated when it resumes, unless it had expired before the pause.
        foreach (var clock in clocks.Where(clock => clock.DueOn is not null || clock.Pauses.All(p => p.Until is not null || p.From > clock.NotBefore)))
        {
            var was = clock.Shown;
            Clocks.Recount(clock, book, today, because);
            if (clock.Shown != was)
                moved.Add((clock, was));
        }
        var ids = moved.Select(each => each.Clock.OwnerId).Distinct().ToList();
        var owners = await db.Set<Case>().IgnoreQueryFilters().Where(c => ids.Contains(c.Id)).ToDictionaryAsync(c => c.Id, ct);
        var ofOwner = clocks.ToLookup(clock => clock.OwnerId);
        foreach (var caseFile in owners.Values)
            caseFile.Watch([.. ofOwner[caseFile.Id]]);
        var names = owners.Values.ToDictionary(caseFile => caseFile.Id, caseFile => caseFile.Number.Length > 0 ? caseFile.Number : caseFile.Title);
        foreach (
            var name in moved.Where(each => each.Clock.OwnerType != "case").Select(each => new TrackName(each.Clock.OwnerType, each.Clock.OwnerId)).Distinct()
        )
            if (await procedures.Find(name, ct) is { } procedure)
            {
                procedure.Acted(procedure.ActedAt, ofOwner[procedure.Id]);
                names[procedure.Id] = procedure.CaseNumber;
            }
        return [.. moved.Select(each => Tell(each.Clock, each.Was))];

        MovedDeadline Tell(DeadlineInstance clock, string was)
        {
            db.Note(new AuditRecord($"{clock.OwnerType}.recount", clock.OwnerType, clock.OwnerId, $"{because}，“{clock.Name}”的期限由{was}重算为{clock.Shown}"));

            return new(clock.OwnerType, clock.OwnerId, names.GetValueOrDefault(clock.OwnerId, ""), clock.Name, was, clock.Shown);
        }
    }
}
