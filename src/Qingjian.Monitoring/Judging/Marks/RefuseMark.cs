namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>不予采纳 by an officer: the mark loses its effect, or never gets one.</summary>
internal sealed class RefuseMark : ActOn<Mark, Reasoned>
{
    public override Task<Refusal?> Do(Mark thing, Reasoned ask, Work work)
    {
        (thing.ReviewedAt, thing.ReviewReason, thing.AcceptedBy) = (work.Now, work.Act.Reason, work.Caller.Name);
        work.Say($"不予采纳标记“{thing.Name}” {thing.Span}").Keep(thing.Kept()).Ends(thing);
        return Task.FromResult<Refusal?>(null);
    }
}
