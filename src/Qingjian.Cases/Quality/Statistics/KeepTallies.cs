using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Updates the tally of every case whose tally is missing or outdated: every few minutes, and at once when a case is decided or closed.</summary>
[StoredName("Qingjian.Cases.Quality.KeepTallies", Title = "更新案件统计")]
[Job("更新案件统计")]
internal sealed class KeepTallies(MattersDb db, LiveSignals live) : QueuedJob("tally"), IHandle<CaseDecided>, IHandle<CaseClosed>
{
    protected override ModuleDb Db => db;

    protected override Task<List<string>> Find(string[]? changed, CancellationToken ct) =>
        FilterChanged(
            db.Set<Case>()
                .IgnoreQueryFilters()
                .Where(caseFile => !db.Set<CaseTally>().Any(tally => tally.Id == caseFile.Id && tally.CaseVersion == caseFile.Version))
                .Select(caseFile => caseFile.Id),
            changed,
            ct
        );

    public Task HandleEvent(CaseDecided message, CancellationToken ct) => WorkOn([message.CaseId], ct);

    public Task HandleEvent(CaseClosed message, CancellationToken ct) => WorkOn([message.CaseId], ct);

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        var files = await db.Set<Case>().IgnoreQueryFilters().AsNoTracking().Where(caseFile => ids.Contains(caseFile.Id)).ToListAsync(ct);
        if (files.Count == 0)
            return;
        var tallies = await db.Set<CaseTally>().Where(tally => ids.Contains(tally.Id)).ToDictionaryAsync(tally => tally.Id, ct);
        var clocks = (
            await db.Set<DeadlineInstance>()
                .AsNoTracking()
                .Where(clock => ids.Contains(clock.OwnerId) && (clock.Key == "case_filing" || clock.Key == "decision"))
                .OrderBy(clock => clock.Position)
                .ThenBy(clock => clock.OpenedAt)
                .ToListAsync(ct)
        ).ToLookup(clock => clock.OwnerId);
        var owners = files.Where(caseFile => caseFile.Closing?.On is not null).SelectMany(caseFile => caseFile.ListOwnerIds()).ToList();
        var papers = (
            await db.Set<Paper>()
                .IgnoreQueryFilters()
                .Where(paper => owners.Contains(paper.OwnerId) && paper.CancelledReason == null)
                .Select(paper => new { paper.OwnerId, paper.Code })
                .ToListAsync(ct)
        ).ToLookup(paper => paper.OwnerId, paper => paper.Code);

        foreach (var caseFile in files)
            (tallies.GetValueOrDefault(caseFile.Id) ?? db.Add(new CaseTally { Id = caseFile.Id, Division = caseFile.Division }).Entity).UpdateFrom(
                caseFile,
                [.. clocks[caseFile.Id]],
                caseFile.ListOwnerIds().SelectMany(owner => papers[owner])
            );
        await db.Commit(new AuditRecord("case.tally", "case", "tallies", $"更新案件统计 {files.Count} 件"), ct);
        await db.DiscardChanges();
        live.Raise("case-tallies");
    }
}
