using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>Issues the written report, which starts the chief's deadline to decide.</summary>
[Issues("CRIME-REPORT")]
internal sealed class ReportCrime(CaseServices services) : SubProcedureAction<CrimeTransfer, EmptyRequest>(services)
{
    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, EmptyRequest request, CaseWork work)
    {
        var evidence = await work.LoadEvidence();
        await work.Issue("CRIME-REPORT", head => CrimePapers.ReportBlocks(work.Case, procedure, evidence, head.Day));
        await work.StartClock("crime_approve", work.Today);
        return null;
    }
}
