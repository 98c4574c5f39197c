using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>A paper of a registration reached the party.</summary>
internal sealed class PreservationServed(CaseServices services) : SubProcedureAction<Preservation, PaperServed>(services)
{
    protected override Task<Refusal?> Execute(Preservation procedure, PaperServed request, CaseWork work)
    {
        procedure.RecordService(request.Paper);
        work.AddHistory($"《{request.Paper.Title}》已送达");
        return Task.FromResult<Refusal?>(null);
    }
}
