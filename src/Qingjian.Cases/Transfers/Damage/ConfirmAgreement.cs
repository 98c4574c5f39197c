using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>司法确认 of the agreement, which makes it enforceable.</summary>
internal sealed class ConfirmAgreement(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Confirmation)
{
    protected override Rule<ProcedureWork<DamageClaim>>[] FurtherRules =>
        [new("enforceable", "尚无司法确认或生效裁判", "", it => it.Procedure.IsEnforceable(), "已有司法确认或生效裁判，无须再确认。") { Hides = true }];

    protected override string? RequiredDocument(DamageClaim claim) => "人民法院的确认裁定";
}
