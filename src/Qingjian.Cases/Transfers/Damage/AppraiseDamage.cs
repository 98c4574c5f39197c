using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>鉴定评估: the amount on which the talks rest.</summary>
internal sealed class AppraiseDamage(CaseServices services, FileStore files) : DamageAction<AppraiseDamage.Request>(services, files, DamageStep.Appraisal)
{
    internal sealed record Request(
        long Version,
        [FormField("出具日期")] DateOnly On,
        [FormField("鉴定评估机构（专家）和结论", MaxLength = 4000)] string Text,
        [FormField("损害数额（元）")] Money Amount,
        [FormField("鉴定评估报告或专家意见")] IReadOnlyList<string> FileIds
    ) : IDamageNote;

    protected override Rule<ProcedureRequest<DamageClaim, Request>>[] RequestRules => [.. base.RequestRules, RequireAmount(request => request.Amount)];

    protected override Task<Refusal?> ApplyEntry(DamageClaim claim, Request request, CaseWork work)
    {
        claim.Appraised = request.Amount;
        return TransferGuards.Done;
    }
}
