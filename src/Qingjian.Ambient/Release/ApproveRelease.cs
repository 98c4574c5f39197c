namespace Qingjian.Ambient.Release;

/// <summary>批准发布: the figures are compared once more, and stay as they are from now on.</summary>
internal sealed class ApproveRelease(ComparePlaces compare) : ActOn<DataRelease, Plain>
{
    public override async Task<Refusal?> Not(DataRelease thing, Work work) =>
        work.Caller.Is(thing.SubmitterId)
            ? Refusal.OfCaller("release-own", "自己报批的不能自己批准，请由其他负责人批准。")
            : SubmitRelease.Unexplained(thing, await compare.Shared(thing.Division, thing.Days(), work.Cancellation));

    public override async Task<Refusal?> Do(DataRelease thing, Plain ask, Work work)
    {
        var places = await compare.All(thing.Division, thing.Days(), work.Cancellation);
        if (SubmitRelease.Unexplained(thing, places) is { } why)
            return why;
        (thing.Places, thing.ReleasedBy, thing.ReleasedAt) = (places, work.Caller.Name, work.Now);
        work.Say($"批准发布{places.Count}项数据").Keep(new { thing.Places, thing.Explanations });
        return null;
    }
}
