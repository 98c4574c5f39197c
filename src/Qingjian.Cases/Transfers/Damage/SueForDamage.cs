using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>起诉: the talks failed, or an agreement that no court confirmed is not kept.</summary>
internal sealed class SueForDamage(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Suit)
{
    protected override Task<bool> IsOffered(DamageClaim procedure, CaseWork work) => Task.FromResult(!procedure.IsEnforceable());

    protected override Task<Refusal?> Guard(DamageClaim procedure, CaseWork work) =>
        Task.FromResult(
            work.CheckIsHandler()
                ?? (
                    !procedure.HasStep(DamageStep.Talks) ? Refusal.Of("no-talks", $"须先与责任者磋商，未能达成一致的才起诉（{DamageStateMachine.Code}）。")
                    : procedure.IsEnforceable() ? Refusal.Of("enforceable", "已有司法确认或者生效裁判，不履行的请申请人民法院强制执行。")
                    : null
                )
        );

    protected override string? RequiredDocument(DamageClaim claim) => "起诉状或者受理通知书";
}
