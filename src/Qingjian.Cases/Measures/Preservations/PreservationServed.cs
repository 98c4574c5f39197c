using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>A paper of a registration reached the party.</summary>
internal sealed class PreservationServed(CaseServices services) : ActOnTrack<Preservation, PaperServed>(services)
{
    protected override Task<Refusal?> Execute(Preservation track, PaperServed request, CaseWork work)
    {
        track.Served(request.Paper);
        work.AddHistory($"《{request.Paper.Title}》已送达");
        return Task.FromResult<Refusal?>(null);
    }
}
