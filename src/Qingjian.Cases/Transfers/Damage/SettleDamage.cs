using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

internal sealed record DamageTerms(
    long Version,
    [FormField("签订或者生效日期")] DateOnly On,
    [FormField("主要内容", MaxLength = 4000)] string Text,
    [FormField("应缴赔偿金（元）", Hint = "只须修复的填 0")] Money Amount,
    [FormField<DamageClaim>("修复内容", Optional = true, Hint = "只须赔偿的留空")] string? Repair,
    [FormField("履行期限", Optional = true, Hint = "有赔偿金或者修复内容的必须填写")] DateOnly? PerformBy,
    [FormField("协议或者裁判文书")] IReadOnlyList<string> FileIds
) : IDamageNote;

/// <summary>Agreement or judgment says what is owed, and by when.</summary>
internal abstract class SettleDamage(CaseServices services, FileStore files, DamageStep step) : DamageAction<DamageTerms>(services, files, step)
{
    /// <summary>Handles terms under which nothing is owed.</summary>
    protected abstract Refusal? HandleNothingOwed(DamageClaim claim);

    protected override Task<Refusal?> ApplyEntry(DamageClaim claim, DamageTerms request, CaseWork work)
    {
        (claim.Owed, claim.PerformBy) = (request.Amount, request.PerformBy);
        claim.Repair = UserInput.Optional(request.Repair);
        return Task.FromResult(
            ValidateAmount(request.Amount)
                ?? (
                    request.Amount == Money.Zero && claim.Repair is null ? HandleNothingOwed(claim)
                    : request.PerformBy >= request.On ? null
                    : Refusal.OfField("perform-by", "performBy", "请填写履行期限，不早于签订或者生效日期。")
                )
        );
    }
}

/// <summary>赔偿协议, after at least one round of talks.</summary>
internal sealed class AgreeOnDamage(CaseServices services, FileStore files) : SettleDamage(services, files, DamageStep.Agreement)
{
    protected override Task<Refusal?> Guard(DamageClaim procedure, CaseWork work) =>
        Task.FromResult(
            work.CheckIsHandler() ?? (procedure.HasStep(DamageStep.Talks) ? null : Refusal.Of("no-talks", $"须先登记磋商（{DamageStateMachine.Code}）。"))
        );

    protected override Refusal? HandleNothingOwed(DamageClaim claim) => Refusal.OfField("nothing-agreed", "amount", "协议须载明赔偿金或者修复内容。");
}

/// <summary>Records the final judgment; a judgment that awards nothing ends the claim.</summary>
internal sealed class RecordJudgment(CaseServices services, FileStore files) : SettleDamage(services, files, DamageStep.Judgment)
{
    protected override Refusal? HandleNothingOwed(DamageClaim claim)
    {
        claim.State = DamageState.Lost;
        return null;
    }
}
