namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>提请集体讨论 (办法30 art 52).</summary>
internal sealed class SubmitToDiscussion(CaseOffice office) : ActOnCase<Plain>(office)
{
    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.ToDiscuss());

    protected override Task<Refusal?> Not(CaseWork work) => Task.FromResult(CaseGuards.Reviewed(work.Case));

    protected override Task<Refusal?> Do(CaseWork work, Plain request) => Task.FromResult<Refusal?>(null);
}
