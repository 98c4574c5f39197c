using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>不予批准 (DOC09A): what was registered in an emergency is released with it (DOC10).</summary>
[Issues("DOC09A", "DOC10")]
internal sealed class RefusePreservation(CaseServices services) : ActOnTrack<Preservation, Ticked>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Task<Refusal?> Guard(Preservation track, CaseWork work) => track.Over(work);

    protected override async Task<Refusal?> Execute(Preservation track, Ticked request, CaseWork work)
    {
        await work.Issue("DOC09A", _ => PreservationPapers.Approval(work, track, $"不予批准。{request.Reason.Trim()}"));
        if (track.InEffectAt is null)
        {
            track.State = PreservationState.Dropped;
            return null;
        }

        (track.State, track.Disposal, track.EndedOn) = (PreservationState.Disposed, PreservationDisposal.Released, work.Today);
        await track.Issued(work.Issue("DOC10", head => PreservationPapers.Release(work.Case, track, "该措施未获本机关负责人批准。", head)));
        await work.Clocks.EndAll(track.Id, work.Today, "不予批准，已解除", work.Cancellation);
        return null;
    }
}
