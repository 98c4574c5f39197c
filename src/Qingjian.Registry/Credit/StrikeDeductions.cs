namespace Qingjian.Registry.Credit;

/// <summary>复核、同意修复: says which deductions no longer count, and works the result out anew.</summary>
internal sealed class StrikeDeductions(CreditLaw law) : EntityAction<CreditRating, StrikeDeductions.Request>
{
    /// <param name="Struck">Indexes of the deductions that no longer count, from 0; empty keeps the result.</param>
    internal sealed record Request(
        long Version,
        [FormField("答复企业的理由", MaxLength = 500)] string Reason,
        [FormField("撤销的扣分项", Optional = true, Hint = "均不选则维持原结果。")] IReadOnlyList<int> Struck
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Guard(CreditRating entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.RatedBy) ? Refusal.OfCaller("rating-own", "作出初评的人不能复核，请由其他人办理。") : null);

    public override Task<Refusal?> Execute(CreditRating entity, Request request, UnitOfWork work)
    {
        if (request.Struck.Any(at => at < 0 || at >= entity.Deductions.Count || entity.Deductions[at].StruckFor is not null))
            return Task.FromResult<Refusal?>(Refusal.OfField("rating-deduction", "struck", "所选扣分已经撤销或不存在，请刷新后重新选择。"));
        var before = (entity.Points, entity.Level);
        entity.Deductions = [.. entity.Deductions.Select((each, at) => request.Struck.Contains(at) ? each with { StruckFor = request.Reason.Trim() } : each)];
        (entity.Points, entity.Level) = law.GetTable(Rate.LastDay(entity.Year)).Score(entity.Deductions);
        entity.Answer = request.Reason.Trim();
        work.AddHistory(
            before == (entity.Points, entity.Level)
                ? $"维持{entity.Points}分，{entity.Level.InChinese()}"
                : $"撤销{request.Struck.Count}项扣分，改为{entity.Points}分，{entity.Level.InChinese()}"
        );
        return Task.FromResult<Refusal?>(null);
    }
}
