namespace Qingjian.Matters.Permits;

/// <summary>Stores the current due days of all permits as rows, so that their list need not calculate them for every source.</summary>
[Job("更新许可事项")]
internal sealed class KeepPermitDues(MattersDb db, PermitCalendar calendar, ISources sources) : QueuedJob("permit-due")
{
    protected override ModuleDb Db => db;

    protected override bool Daily => true;

    protected override async Task<List<string>> Find(string[]? changed, CancellationToken ct) =>
        [.. changed ?? (await sources.LoadIndustries(ct)).Keys.Union(await StoredRows.Select(row => row.EnterpriseId).Distinct().ToListAsync(ct))];

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        var (today, storedById) = (db.Today, await StoredRows.Where(row => ids.Contains(row.EnterpriseId)).ToDictionaryAsync(row => row.Id, ct));
        var changed = false;
        foreach (var firm in (await calendar.ListCurrentDues(new([.. ids]), ct)).GroupBy(due => due.Firm.Id))
        foreach (var (ordinal, due) in firm.Index())
        {
            var row = ListPermitDues.ToStoredRow(due, today) with { Urgency = (int)due.State, Ordinal = ordinal };
            if (storedById.Remove(row.Id, out var old) && old == row)
                continue;
            db.Entry(row).State = old is null ? EntityState.Added : EntityState.Modified;
            changed = true;
        }
        db.RemoveRange(storedById.Values);
        if (changed || storedById.Count > 0)
            await db.Commit(new AuditRecord("permit.keep-dues", "list", "permit-dues", $"更新许可事项 {ids.Count} 家"), ct);
    }

    private IQueryable<PermitDueRow> StoredRows => db.Set<PermitDueRow>().AsNoTracking();
}
