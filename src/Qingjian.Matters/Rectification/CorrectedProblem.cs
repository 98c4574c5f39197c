namespace Qingjian.Matters.Rectification;

/// <summary>A problem that is withdrawn as entered by mistake ends, however far it has come.</summary>
internal sealed class WithdrawProblem : ActOn<Problem, EmptyRequest>
{
    public override Task<Refusal?> Do(Problem entity, EmptyRequest request, Work work)
    {
        entity.RecheckOn = null;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>A problem that was pressed because of a wrong unit or last day is simply being mended again.</summary>
internal sealed class RelieveProblem : ActOn<Problem, EmptyRequest>
{
    public override Task<Refusal?> Do(Problem entity, EmptyRequest request, Work work) => Task.FromResult<Refusal?>(null);
}
