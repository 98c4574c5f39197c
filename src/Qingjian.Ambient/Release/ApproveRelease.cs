namespace Qingjian.Ambient.Release;

/// <summary>批准发布: compares the figures once more and freezes them.</summary>
internal sealed class ApproveRelease(ComparePlaces compare) : EntityAction<DataRelease, EmptyRequest>
{
    public override async Task<Refusal?> Guard(DataRelease entity, UnitOfWork work) =>
        work.Caller.Is(entity.SubmitterId)
            ? Refusal.OfCaller("release-own", "不能批准本人报批的事项，请由其他负责人批准。")
            : SubmitRelease.CheckExplained(entity, await compare.ListShared(entity.Division, entity.Days(), work.Cancellation));

    public override async Task<Refusal?> Execute(DataRelease entity, EmptyRequest request, UnitOfWork work)
    {
        var places = await compare.ListAll(entity.Division, entity.Days(), work.Cancellation);
        if (SubmitRelease.CheckExplained(entity, places) is { } why)
            return why;
        (entity.Places, entity.ReleasedBy, entity.ReleasedAt) = (places, work.Caller.Name, work.Now);
        work.AddHistory($"批准发布{places.Count}项数据").AddEvidenceDetail(new { entity.Places, entity.Explanations });
        return null;
    }
}
