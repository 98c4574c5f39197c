using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Collection.Ledger;

/// <summary>Posts to the ledger the cases that changed without an action on their money: cases from older builds, and those whose payment deadline moved with a
/// calendar change.</summary>
[Job("补记罚款台账")]
internal sealed class CatchUpLedger(MattersDb db, Debts debts, FineLedger ledger, Workflow<Case> workflow, LiveSignals live) : QueuedJob("ledger")
{
    private static readonly CaseState[] OwingStates = [CaseState.Served, CaseState.InExecution, CaseState.Demanded];
    private static readonly CaseState[] ServedStates = [.. OwingStates, CaseState.Court, CaseState.Closed];

    protected override ModuleDb Db => db;

    private IQueryable<string> UnpostedCaseIds =>
        db.Set<Case>()
            .IgnoreQueryFilters()
            .Where(caseFile => ServedStates.Contains(caseFile.State))
            .Where(caseFile => !db.Set<FineStretch>().Any(row => row.AccountId == caseFile.Id && row.PostedVersion == caseFile.Version))
            .Select(caseFile => caseFile.Id);

    private IQueryable<string> IdsWithoutCourtClock =>
        db.Set<Case>()
            .Where(caseFile =>
                OwingStates.Contains(caseFile.State) && !db.Set<DeadlineInstance>().Any(clock => clock.OwnerId == caseFile.Id && clock.Key == CourtWindow.Key)
            )
            .Where(caseFile => db.Set<FineStretch>().Any(row => row.AccountId == caseFile.Id && row.Unsettled && row.UntilDay == FineStretch.Never))
            .Select(caseFile => caseFile.Id);

    protected override async Task<List<string>> Find(string[]? changed, CancellationToken ct) =>
        [.. (await FilterChanged(UnpostedCaseIds, changed, ct)).Union(await FilterChanged(IdsWithoutCourtClock, changed, ct))];

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        if (await FilterChanged(UnpostedCaseIds, [.. ids], ct) is { Count: > 0 } unpostedIds)
            await Post(unpostedIds, ct);
        await workflow.RunOnEach<OpenCourtWindow, EmptyRequest>(await FilterChanged(IdsWithoutCourtClock, [.. ids], ct), caseFile => new(caseFile.Version), ct);
    }

    private async Task Post(List<string> ids, CancellationToken ct)
    {
        var files = await db.Set<Case>().AsNoTracking().Where(caseFile => ids.Contains(caseFile.Id)).ToListAsync(ct);
        var clocks = (await db.Set<DeadlineInstance>().AsNoTracking().Where(clock => ids.Contains(clock.OwnerId)).ToListAsync(ct)).ToLookup(clock =>
            clock.OwnerId
        );
        await ledger.Post([.. files.Select(caseFile => (Debts.ToDebtor(caseFile, caseFile.Version), debts.BuildBook(caseFile, [.. clocks[caseFile.Id]])))], ct);
        await db.Commit(new AuditRecord("fines.post", "case", "ledger", $"罚没台账补记 {files.Count} 件"), ct);
        await db.DiscardChanges();
        live.Raise("cases");
    }
}
