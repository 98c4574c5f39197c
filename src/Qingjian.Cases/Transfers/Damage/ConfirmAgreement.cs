using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>司法确认 of the agreement, which makes it enforceable.</summary>
internal sealed class ConfirmAgreement(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Confirmation)
{
    protected override Task<bool> IsOffered(DamageClaim procedure, CaseWork work) => Task.FromResult(!procedure.IsEnforceable());

    protected override Task<Refusal?> Guard(DamageClaim procedure, CaseWork work) =>
        Task.FromResult(work.CheckIsHandler() ?? (procedure.IsEnforceable() ? Refusal.Of("enforceable", "已有司法确认或者生效裁判，无须再确认。") : null));

    protected override string? RequiredDocument(DamageClaim claim) => "人民法院的确认裁定";
}
