namespace Qingjian.Matters.Rectification;

/// <summary>退回整改. The remaining work may get a new demand and last day. Otherwise the old ones apply, so that a poor report gains no time.</summary>
internal sealed class ReturnProblem : EntityAction<Problem, ReturnProblem.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("理由", MaxLength = 10_000)] string Reason,
        [FormField<Problem>("新的整改要求", Optional = true, Hint = "仍需整改的内容；不填时，原要求不变")] string? Demand = null,
        [FormField("新的整改期限", Optional = true, DaysAhead = 1825, Code = "problem-due", Hint = "不填时，原期限不变；如原期限已过，退回后即为逾期")]
            DateOnly? MendBy = null
    ) : IRequest, IHasReason;

    private static readonly Rule<(Problem Problem, UnitOfWork Work, string? Demand, DateOnly? Last)>[] Rules =
    [
        ProblemRules
            .ByAssigner.For<(Problem Problem, UnitOfWork Work, string? Demand, DateOnly? Last)>(it => (it.Problem, it.Work))
            .When(it => it.Demand != it.Problem.Demand || it.Last != it.Problem.MendBy),
        new("problem-own", "不由提交整改的人延长期限", "", it =>
            it.Last > it.Problem.MendBy && it.Work.Caller.Is(it.Problem.MendedBy) ? "提交整改的人不能自己延长期限，请由另一位负责人退回。" : null
        )
        {
            Field = "mendBy",
        },
    ];

    public override Task<Refusal?> Execute(Problem entity, Request request, UnitOfWork work)
    {
        var (demand, lastDay) = (string.IsNullOrWhiteSpace(request.Demand) ? entity.Demand : request.Demand.Trim(), request.MendBy ?? entity.MendBy);
        if (Rules.FindFirstRefusal((entity, work, demand, lastDay)) is { } why)
            return Task.FromResult<Refusal?>(why);
        var until = lastDay is { } day && day != entity.MendBy ? $"，整改期限改为{BeijingTime.InChinese(day)}" : "";
        work.AddHistory($"退回整改{until}{(demand == entity.Demand ? "" : $"，整改要求改为：{demand}")}");
        (entity.Demand, entity.MendBy) = (demand, lastDay);
        return Task.FromResult<Refusal?>(null);
    }
}
