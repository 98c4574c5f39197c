namespace Qingjian.Matters.Rectification;

/// <summary>A problem that is withdrawn as entered by mistake ends, however far it has come.</summary>
internal sealed class WithdrawProblem : EntityAction<Problem, EmptyRequest>
{
    public override Task<Refusal?> Execute(Problem entity, EmptyRequest request, UnitOfWork work)
    {
        entity.RecheckOn = null;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>A problem that was escalated because of a wrong unit or deadline returns to ordinary rectification.</summary>
internal sealed class RelieveProblem : EntityAction<Problem, EmptyRequest>
{
    public override Task<Refusal?> Execute(Problem entity, EmptyRequest request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}
