namespace Qingjian.Matters.Complaints;

/// <summary>不予受理, with the reason that the informant reads.</summary>
internal sealed class DeclineComplaint : EntityAction<Complaint, ReasonRequest>
{
    public override Task<Refusal?> Execute(Complaint entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Reply, entity.RepliedAt) = (request.Reason.Trim(), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
