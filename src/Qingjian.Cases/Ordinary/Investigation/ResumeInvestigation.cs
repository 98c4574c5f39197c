namespace Qingjian.Cases.Ordinary;

/// <summary>恢复调查: the time to decide runs on.</summary>
internal sealed class ResumeInvestigation(CaseOffice office) : ActOnCase<Reasoned>(office)
{
    protected override Task<Refusal?> Do(CaseWork work, Reasoned request)
    {
        work.Case.Suspension = work.Case.Suspension! with { Until = work.Today };
        return work.Clocks.Resume(work.Case.Id, "decision", work.Today, "suspension", work.Stop);
    }
}
