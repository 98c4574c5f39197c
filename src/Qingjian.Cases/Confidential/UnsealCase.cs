using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>解除保密: everybody in the area can see the case again, including everything that happened meanwhile.</summary>
internal sealed class UnsealCase(CaseServices services) : SubProcedureAction<SpecialCase, ReasonRequest>(services)
{
    protected override Task<bool> IsOffered(SpecialCase procedure, CaseWork work) => Task.FromResult(procedure.IsSealed);

    protected override async Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) =>
        procedure.IsSealed ? await work.CheckNoStake() : Refusal.Of("not-sealed", "本案未设为保密。");

    protected override async Task<Refusal?> Execute(SpecialCase procedure, ReasonRequest request, CaseWork work)
    {
        procedure.IsSealed = false;
        await work.Reseal(procedure);
        return null;
    }
}
