namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>撤回 by the enterprise.</summary>
internal sealed class WithdrawMark : ActOn<Mark, Reasoned>
{
    public override Task<Refusal?> Not(Mark thing, Work work) => MarkLife.NotOfOrder(thing);

    public override Task<Refusal?> Do(Mark thing, Reasoned ask, Work work)
    {
        work.Say($"撤回标记“{thing.Name}” {thing.Span}").Keep(thing.Kept()).Ends(thing);
        return Task.FromResult<Refusal?>(null);
    }
}
