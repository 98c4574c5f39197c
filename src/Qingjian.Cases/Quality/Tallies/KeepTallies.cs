using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Quality.Tallies;

/// <summary>Makes the tally of every case that has none or an older one: every few minutes, and at once when a case is decided or closed.</summary>
[StoredName("Qingjian.Cases.Quality.KeepTallies", Title = "更新案件统计")]
[Job("更新案件统计")]
internal sealed class KeepTallies(MattersDb db, LiveSignals live) : QueuedJob("tally"), IHear<CaseDecided>, IHear<CaseClosed>
{
    protected override ModuleDb Db => db;

    protected override Task<List<string>> Find(string[]? changed, CancellationToken ct) =>
        Among(
            db.Set<Case>()
                .IgnoreQueryFilters()
                .Where(file => !db.Set<CaseTally>().Any(tally => tally.Id == file.Id && tally.CaseVersion == file.Version))
                .Select(file => file.Id),
            changed,
            ct
        );

    public Task Hear(CaseDecided fact, CancellationToken ct) => WorkOn([fact.CaseId], ct);

    public Task Hear(CaseClosed fact, CancellationToken ct) => WorkOn([fact.CaseId], ct);

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        var files = await db.Set<Case>().IgnoreQueryFilters().AsNoTracking().Where(file => ids.Contains(file.Id)).ToListAsync(ct);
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
        var owners = files.Where(file => file.Closing?.On is not null).SelectMany(file => file.Owners()).ToList();
        var papers = (
            await db.Set<Paper>()
                .IgnoreQueryFilters()
                .Where(paper => owners.Contains(paper.OwnerId) && paper.CancelledReason == null)
                .Select(paper => new { paper.OwnerId, paper.Code })
                .ToListAsync(ct)
        ).ToLookup(paper => paper.OwnerId, paper => paper.Code);

        foreach (var file in files)
            (tallies.GetValueOrDefault(file.Id) ?? db.Add(new CaseTally { Id = file.Id, Division = file.Division }).Entity).Follow(
                file,
                [.. clocks[file.Id]],
                file.Owners().SelectMany(owner => papers[owner])
            );
        await db.Commit(new Act("case.tally", "case", "tallies", $"更新案件统计 {files.Count} 件"), ct);
        await db.Forget();
        live.Raise("case-tallies");
    }
}
