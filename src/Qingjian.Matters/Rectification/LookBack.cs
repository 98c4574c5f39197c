using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Rectification;

/// <summary>回头看: creates a task that checks whether a closed problem has recurred.</summary>
internal sealed class LookBack(ISources sources, MakeTask maker) : EntityAction<Problem, LookBack.Due>
{
    internal sealed record Due;

    public override async Task<Refusal?> Execute(Problem entity, Due request, UnitOfWork work)
    {
        if (await sources.FindEnterprise(entity.EnterpriseId!, work.Cancellation) is not { State: EnterpriseState.Operating } source)
        {
            entity.RecheckOn = null;
            work.AddHistory("企业已不在生产，不再回头看");
            return null;
        }
        var task = await maker.ForPurpose(
            source,
            new("回头看", $"{entity.Number}已销号，核实是否反弹：{entity.Matter}") { ProblemId = entity.Id },
            work.Cancellation
        );
        work.Create(task, "plan", $"发起回头看，来自问题 {entity.Number}");
        work.LinkTo($"/tasks/{task.Id}");
        entity.RecheckTaskId = task.Id;
        return null;
    }
}

/// <summary>Drops a problem because the result that created it was entered by mistake.</summary>
internal sealed class DropProblem : EntityAction<Problem, ReasonRequest>
{
    public override Task<Refusal?> Execute(Problem entity, ReasonRequest request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}

/// <summary>What the 回头看 found.</summary>
internal sealed class EndLookBack : EntityAction<Problem, EndLookBack.Result>
{
    internal sealed record Result(bool Recurred);

    public override Task<Refusal?> Execute(Problem entity, Result request, UnitOfWork work)
    {
        entity.Recurred = request.Recurred;
        work.AddHistory(request.Recurred ? "回头看：问题反弹" : "回头看：没有反弹");
        return Task.FromResult<Refusal?>(null);
    }
}
