using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Special;

/// <summary>解除保密: everybody of the area finds the case again, with all that happened meanwhile.</summary>
internal sealed class UnsealCase(CaseServices services) : ActOnTrack<SpecialCase, ReasonRequest>(services)
{
    protected override Task<bool> IsOffered(SpecialCase track, CaseWork work) => Task.FromResult(track.IsSealed);

    protected override async Task<Refusal?> Guard(SpecialCase track, CaseWork work) =>
        track.IsSealed ? await work.NoStake() : Refusal.Of("not-sealed", "本案没有保密。");

    protected override async Task<Refusal?> Execute(SpecialCase track, ReasonRequest request, CaseWork work)
    {
        track.IsSealed = false;
        await work.Reseal(track);
        return null;
    }
}
