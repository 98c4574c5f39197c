using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Measures.Preservations;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases;

/// <summary>Earlier builds kept the party's last day as that of the case, and gave open cases and unserved measures other inbox items.</summary>
internal sealed class RewriteCaseDeadlines(MattersDb db, Workflow<Case> workflow) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        var finished = await workflow.RecountDue(
            "待办的期限",
            caseFile => caseFile.HeardUntil != null && caseFile.Decision == null,
            caseFile => caseFile.DueOn is { } day ? BeijingTime.EndOf(day) : null,
            caseFile =>
                caseFile.UpdateDueDates([.. db.Set<DeadlineInstance>().AsNoTracking().Where(clock => clock.OwnerId == caseFile.Id && clock.DoneOn == null)]),
            caveat: null,
            ct
        );
        await OutdatedInboxEntries.Rewrite<Case>(db, caseFile => caseFile.State != CaseState.Closed, ct);
        await OutdatedInboxEntries.Rewrite<Seizure>(db, measure => measure.Unserved > 0, ct);
        await OutdatedInboxEntries.Rewrite<Curb>(db, measure => measure.Unserved > 0, ct);
        await OutdatedInboxEntries.Rewrite<Preservation>(db, measure => measure.Unserved > 0, ct);
        return finished;
    }
}
