namespace Qingjian.Matters.Rectification;

/// <summary>销号 by someone other than the person who rectified the problem. Some problems are chosen to be checked again.</summary>
internal sealed class CloseProblem(ProblemLaw law) : EntityAction<Problem, CloseProblem.Request>
{
    internal sealed record Request(long Version, [FormField("验收意见", MaxLength = 1000, Hint = "核实方式，如现场核实、查看照片、查阅台账")] string Opinion)
        : IRequest;

    private static readonly Rule<(Problem Problem, UnitOfWork Work)>[] Rules =
    [
        new("problem-own", "不由提交整改的人验收", "", it => it.Work.Caller.Is(it.Problem.MendedBy), "提交整改的人不能自己验收，请由另一人销号。"),
    ];

    public override Task<Refusal?> Guard(Problem entity, UnitOfWork work) => Rules.Check((entity, work));

    public override Task<Refusal?> Execute(Problem entity, Request request, UnitOfWork work)
    {
        Close(entity, law.On(work.Today), work.WithReason(request.Opinion));
        return Task.FromResult<Refusal?>(null);
    }

    public static void Close(Problem entity, ProblemSteps steps, UnitOfWork work)
    {
        (entity.ClosedBy, entity.ClosedAt) = (work.Caller.Name, work.Now);
        // A problem that has recurred once is always checked again.
        if (entity.EnterpriseId is not null && (entity.RecurrenceOf is not null || steps.IsSampled(entity.Id)))
            entity.RecheckOn = work.Today.AddDays(steps.LookBackAfter);
    }
}
