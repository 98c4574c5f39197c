namespace Qingjian.Ambient.Episodes;

/// <summary>批准启动: starts the episode and issues the orders of its level. No enterprise is bound for hours before it could know of the orders.</summary>
internal sealed class StartEpisode(Staging staging) : EntityAction<Episode, EmptyRequest>
{
    public override async Task<Refusal?> Guard(Episode entity, UnitOfWork work) =>
        work.Caller.Is(entity.ProposedById) ? Refusal.Of("episode-own", "不能批准本人提请的预警，请由其他负责人办理。")
        : !entity.Recorded && entity.UntilAt <= work.Now ? Refusal.Of("episode-late", "预计解除时间已过，请选择不予启动；如仍需预警，请重新提请。")
        : await staging.FindOverlap(entity, GetEffectiveStart(entity, work), entity.UntilAt, work.Cancellation) is { } number
            ? Refusal.Of("episode-overlap", $"提请之后，该时段已经启动了{number}，请选择不予启动。")
        : null;

    public override async Task<Refusal?> Execute(Episode entity, EmptyRequest request, UnitOfWork work)
    {
        await staging.LockDecisions(work.Cancellation);
        if (await Guard(entity, work) is { } refusal)
            return refusal;
        entity.FromAt = GetEffectiveStart(entity, work);
        var boundSummary = await staging.BeginStage(entity, entity.Level, entity.FromAt, entity.UntilAt, work.Cancellation);
        var over = entity.UntilAt <= work.Now;
        if (over)
            entity.State = EpisodeState.Ended;
        else if (await staging.AbsorbLowerEpisodes(entity, work) is { } why)
            return why;
        work.AddHistory($"批准启动{entity.Level.InChinese()}预警，{boundSummary}").Publish(entity.ToChangedEvent(work, over));
        if (!over)
            entity.NotifyEnterprises(work);
        return null;
    }

    private static DateTimeOffset GetEffectiveStart(Episode entity, UnitOfWork work) => entity.Recorded || entity.FromAt > work.Now ? entity.FromAt : work.Now;
}
