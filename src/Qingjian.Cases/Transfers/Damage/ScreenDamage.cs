using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>初步核查: whether there is damage, and what the officers propose.</summary>
internal sealed class ScreenDamage(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Screening)
{
    protected override async Task<Refusal?> ApplyEntry(DamageClaim claim, DamageNote request, CaseWork work)
    {
        await work.EndClock("damage_screening", "已核查", request.On);
        return null;
    }
}
