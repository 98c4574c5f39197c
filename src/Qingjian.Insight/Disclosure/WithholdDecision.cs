namespace Qingjian.Insight.Disclosure;

/// <summary>批准不予公开: approved by a head who did not propose it. The case can then be closed unpublished.</summary>
internal sealed class WithholdDecision : EntityAction<Publication, EmptyRequest>
{
    public override Task<Refusal?> Guard(Publication entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.Is(entity.WithheldAskedBy) ? Refusal.OfCaller("same-person", "提请不予公开的人员不得自己批准，请由其他负责人审批。") : null
        );

    public override Task<Refusal?> Execute(Publication entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory($"批准不予公开：{entity.WithheldFor?.InChinese()}").Publish(new PublicationMoved(entity.Id));
        return Task.FromResult<Refusal?>(null);
    }
}
