namespace Qingjian.Matters.Complaints;

/// <summary>不予受理, with the reason that the informant reads.</summary>
internal sealed class DeclineComplaint : ActOn<Complaint, Reasoned>
{
    public override Task<Refusal?> Do(Complaint thing, Reasoned ask, Work work)
    {
        (thing.Reply, thing.RepliedAt) = (ask.Reason.Trim(), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
