using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Damage;

internal sealed record DamageTerms(
    long Version,
    [FormField("签订或生效日期")] DateOnly On,
    [FormField("主要内容", MaxLength = 4000)] string Text,
    [FormField("应缴赔偿金（元）", Hint = "仅需修复时填 0")] Money Amount,
    [FormField<DamageClaim>("修复内容", Optional = true, Hint = "仅需赔偿时留空")] string? Repair,
    [FormField("履行期限", Optional = true, Hint = "有赔偿金或修复内容的必须填写")] DateOnly? PerformBy,
    [FormField("协议或裁判文书")] IReadOnlyList<string> FileIds
) : IDamageNote;

/// <summary>Agreement or judgment says what is owed, and by when.</summary>
internal abstract class SettleDamage(CaseServices services, FileStore files, DamageStep step) : DamageAction<DamageTerms>(services, files, step)
{
    protected override Rule<ProcedureRequest<DamageClaim, DamageTerms>>[] RequestRules =>
        [
            .. base.RequestRules,
            RequireAmount(terms => terms.Amount),
            new(
                "perform-by",
                "有赔偿金或修复内容的，写明履行期限",
                "",
                it => !AwardsNothing(it.Request) && !(it.Request.PerformBy >= it.Request.On),
                "请填写履行期限，不早于签订或生效日期。"
            )
            {
                Field = "performBy",
            },
        ];

    protected static bool AwardsNothing(DamageTerms terms) => terms.Amount == Money.Zero && UserInput.Optional(terms.Repair) is null;

    protected override Task<Refusal?> ApplyEntry(DamageClaim claim, DamageTerms request, CaseWork work)
    {
        (claim.Owed, claim.PerformBy) = (request.Amount, request.PerformBy);
        claim.Repair = UserInput.Optional(request.Repair);
        return TransferGuards.Done;
    }
}

/// <summary>赔偿协议, after at least one round of talks.</summary>
internal sealed class AgreeOnDamage(CaseServices services, FileStore files) : SettleDamage(services, files, DamageStep.Agreement)
{
    protected override Rule<ProcedureWork<DamageClaim>>[] FurtherRules =>
        [new("no-talks", "已经磋商", DamageStateMachine.Code, it => !it.Procedure.HasStep(DamageStep.Talks), "须先登记磋商。")];

    protected override Rule<ProcedureRequest<DamageClaim, DamageTerms>>[] RequestRules =>
        [
            .. base.RequestRules,
            new("nothing-agreed", "协议载明赔偿金或修复内容", "", it => AwardsNothing(it.Request), "协议须载明赔偿金或修复内容。") { Field = "amount" },
        ];
}

/// <summary>Records the final judgment; a judgment that awards nothing ends the claim.</summary>
internal sealed class RecordJudgment(CaseServices services, FileStore files) : SettleDamage(services, files, DamageStep.Judgment)
{
    protected override Task<Refusal?> ApplyEntry(DamageClaim claim, DamageTerms request, CaseWork work)
    {
        if (AwardsNothing(request))
            claim.State = DamageState.Lost;
        return base.ApplyEntry(claim, request, work);
    }
}
