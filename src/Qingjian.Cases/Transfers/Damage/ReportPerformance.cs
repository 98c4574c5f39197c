using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>提请验收: all is paid, and what was to be repaired has been assessed.</summary>
internal sealed class ReportPerformance(CaseServices services, FileStore files) : DamageAction<DamageNote>(services, files, DamageStep.Performance)
{
    protected override Task<Refusal?> Guard(DamageClaim procedure, CaseWork work) =>
        Task.FromResult(
            work.CheckIsHandler()
                ?? (
                    procedure.UnpaidAmount() > Money.Zero
                        ? Refusal.Of(
                            "unpaid",
                            $"赔偿金尚有{PaperWords.FormatFigures(procedure.UnpaidAmount())}元未缴清，不能提请验收（{DamageStateMachine.Rules}）。"
                        )
                        : null
                )
        );

    protected override string? RequiredDocument(DamageClaim claim) => claim.Repair is null ? null : "修复效果评估材料";
}
