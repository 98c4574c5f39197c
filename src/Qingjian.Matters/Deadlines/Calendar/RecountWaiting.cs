namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>Works out again the deadlines that waited for a year which came with a new build or a new law file.</summary>
internal static class RecountWaiting
{
    public static async Task Run(IServiceProvider services, CancellationToken ct)
    {
        await using var scope = services.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        var law = services.GetRequiredService<ILawInForce>();

        if (!await HasWaitingDeadlines(db, ct))
            return;
        var moved = new List<MovedDeadline>();
        foreach (var kind in scope.ServiceProvider.GetServices<IRunningDeadlines>())
            moved.AddRange(await kind.RecountWaiting(law.Book, "工作日历更新", ct));
        if (moved.Count > 0)
            await db.Commit(new AuditRecord("calendar.recount", "calendar", "start", $"按已有的工作日历重算期限 {moved.Count} 项"), ct);
    }

    private static async Task<bool> HasWaitingDeadlines(MattersDb db, CancellationToken ct) =>
        await db.Set<DeadlineInstance>().IgnoreQueryFilters().AnyAsync(clock => clock.DoneOn == null && (clock.Provisional || clock.DueOn == null), ct)
        || await db.Clues.IgnoreQueryFilters().AnyAsync(clue => clue.FilingDone == null && clue.CaseId == null && clue.FilingDue == null, ct);
}
