namespace Qingjian.Cases.Oversight;

/// <summary>An action on an oversight by the side that inspects.</summary>
internal abstract class InspectorAction<TRequest> : EntityAction<OversightRound, TRequest>
{
    public override Task<Refusal?> Guard(OversightRound entity, UnitOfWork work) => Task.FromResult(entity.CheckIsInspector(work.Caller));

    public sealed override Task<Refusal?> Execute(OversightRound entity, TRequest request, UnitOfWork work)
    {
        entity.ActedAt = work.Now;
        return Change(entity, request, work);
    }

    protected abstract Task<Refusal?> Change(OversightRound round, TRequest request, UnitOfWork work);
}
