using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>起诉: the talks failed, or an agreement that no court confirmed is not kept.</summary>
internal sealed class SueForDamage(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Suit)
{
    protected override Rule<ProcedureWork<DamageClaim>>[] FurtherRules =>
        [
            new("no-talks", "已经磋商", DamageStateMachine.Code, it => !it.Procedure.HasStep(DamageStep.Talks), "须先与责任者磋商，未能达成一致的才起诉。"),
            new("enforceable", "尚无司法确认或生效裁判", "", it => it.Procedure.IsEnforceable(), "已有司法确认或生效裁判；如不履行，请申请人民法院强制执行。")
            {
                Hides = true,
            },
        ];

    protected override string? RequiredDocument(DamageClaim claim) => "起诉状或受理通知书";
}
