namespace Qingjian.Matters.Rectification;

/// <summary>申请延期. The old deadline applies until another person grants the new one; no step is proposed meanwhile.</summary>
internal class AskDelay : EntityAction<Problem, AskDelay.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("延期至", DaysAhead = 1825, Code = "problem-due")] DateOnly Until,
        [FormField("延期的理由", MaxLength = 1000, Hint = "无法按期完成的原因和已采取的措施")] string Reason
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Problem entity, UnitOfWork work) => Task.FromResult(entity.DelayUntil is null);

    private static readonly Rule<Problem>[] Rules =
    [
        new("problem-delay-open", "没有等待审批的延期申请", "", it => it.DelayUntil is not null, "已经有一份延期申请在等待审批。"),
    ];

    private static readonly Rule<(DateOnly? Now, DateOnly Until)>[] RequestRules =
    [
        new("problem-due", "延期后的期限应晚于当前期限", "", it => it.Until <= it.Now ? $"请选择当前期限（{PaperWords.Of(it.Now.Value)}）以后的日期。" : null)
        {
            Field = "until",
        },
    ];

    public override Task<Refusal?> Guard(Problem entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Problem entity, Request request, UnitOfWork work)
    {
        if (RequestRules.FindFirstRefusal((entity.MendBy, request.Until)) is { } why)
            return Task.FromResult<Refusal?>(why);
        (entity.DelayUntil, entity.DelayReason, entity.DelayAskedBy, entity.DelayAskedAt) = (
            request.Until,
            request.Reason.Trim(),
            work.Caller.PersonId,
            work.Now
        );
        work.AddHistory($"申请延期至{PaperWords.Of(request.Until)}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>申请延期 by the enterprise.</summary>
internal sealed class PleadDelay : AskDelay;

/// <summary>The decision on a request for more time, by whoever assigned the problem.</summary>
internal abstract class DecideDelay<TRequest> : EntityAction<Problem, TRequest>
{
    public override Task<bool> IsOffered(Problem entity, UnitOfWork work) => Task.FromResult(entity.DelayUntil is not null);

    private static readonly Rule<(Problem Problem, UnitOfWork Work)>[] Rules =
    [
        new("problem-no-delay", "有等待审批的延期申请", "", it => it.Problem.DelayUntil is null, "该问题没有等待审批的延期申请。"),
        new("problem-own", "不由申请延期的人审批", "", it =>
            it.Work.Caller.Is(it.Problem.DelayAskedBy) ? "申请延期的人不能自己审批，请由另一位负责人审批。" : null
        ),
        ProblemRules.ByAssigner,
    ];

    public override Task<Refusal?> Guard(Problem entity, UnitOfWork work) => Rules.Check((entity, work));
}

/// <summary>同意延期, with a notice to whoever rectifies the problem.</summary>
[Issues("PROBDELAY")]
internal sealed class GrantDelay : DecideDelay<EmptyRequest>
{
    public override Task<Refusal?> Execute(Problem entity, EmptyRequest request, UnitOfWork work)
    {
        var (was, until) = (PaperWords.Of(entity.MendBy!.Value), PaperWords.Of(entity.DelayUntil!.Value));
        (entity.MendBy, entity.DelayUntil) = (entity.DelayUntil, null);
        return work.AddHistory($"同意延期：整改期限由{was}改为{until}")
            .Issue(
                "PROBDELAY",
                ProblemPapers.BuildFields(entity, ("原定期限", was), ("延期理由", entity.DelayReason!), ("延期至", until), ("签发人", work.Caller.Name))
            );
    }
}

/// <summary>不同意延期.</summary>
internal sealed class RefuseDelay : DecideDelay<ReasonRequest>
{
    public override Task<Refusal?> Execute(Problem entity, ReasonRequest request, UnitOfWork work)
    {
        entity.DelayUntil = null;
        return Task.FromResult<Refusal?>(null);
    }
}
