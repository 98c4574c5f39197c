using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>One round of 磋商, also one to which the other side did not come.</summary>
internal sealed class RecordTalks(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Talks)
{
    public override Refusal? StateRefusal(DamageClaim entity) =>
        entity.Appraised is null ? Refusal.Of("not-appraised", $"须先启动索赔并完成鉴定评估，再进行磋商（{DamageStateMachine.Rules}）。") : null;
}
