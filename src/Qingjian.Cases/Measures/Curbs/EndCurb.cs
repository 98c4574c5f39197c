using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>终止: the order has lost its object, because the decision fell or the party has ceased to exist.</summary>
internal sealed class EndCurb(CaseServices services) : ActOnTrack<Curb, ReasonRequest>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Execute(Curb track, ReasonRequest request, CaseWork work)
    {
        (track.EndedOn, track.Unserved) = (track.EndedOn ?? work.Today, 0);
        await work.Clocks.EndAll(track.Id, work.Today, "终止", work.Cancellation);
        return null;
    }
}
