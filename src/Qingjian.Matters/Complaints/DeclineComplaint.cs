namespace Qingjian.Matters.Complaints;

/// <summary>不予受理, with the reason that the informant reads.</summary>
internal sealed class DeclineComplaint : ActOn<Complaint, Reasoned>
{
    public override Task<Refusal?> Do(Complaint entity, Reasoned ask, Work work)
    {
        (entity.Reply, entity.RepliedAt) = (ask.Reason.Trim(), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
