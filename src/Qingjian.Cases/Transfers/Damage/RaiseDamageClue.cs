using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>登记损害赔偿线索: the case shows harm to the environment.</summary>
internal sealed class RaiseDamageClue(CaseServices services) : CaseAction<RaiseDamageClue.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField<DamageClaim>(Hint = "受损的水体、土壤、生物等，范围和程度")] string Harm,
        [FormField<DamageClaim>(Optional = true, Hint = "不填默认为本案当事人")] string? Liable
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules => [CaseRules.Handler with { OfCaller = true }];

    protected override Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var claim = new DamageClaim
        {
            Harm = request.Harm.Trim(),
            Liable = string.IsNullOrWhiteSpace(request.Liable) ? work.Case.Party.Name : request.Liable.Trim(),
        };
        work.Create(claim, "raise", "登记损害赔偿线索");
        return work.RunAction<DamageClaim, AwaitScreening, DateOnly>(claim, work.Today);
    }
}

/// <summary>The time to screen runs from the day of the clue.</summary>
internal sealed class AwaitScreening(CaseServices services) : SubProcedureAction<DamageClaim, DateOnly>(services)
{
    protected override async Task<Refusal?> Execute(DamageClaim procedure, DateOnly request, CaseWork work)
    {
        await work.StartClock("damage_screening", request);
        return null;
    }
}
