namespace Qingjian.Ambient.Episodes;

/// <summary>延长: extends the current level and its orders.</summary>
internal sealed class ExtendEpisode(Staging staging) : EntityAction<Episode, ExtendEpisode.Request>
{
    internal sealed record Request(long Version, [FormField("预计解除时间")] DateTimeOffset UntilAt, [FormField("理由", MaxLength = 1000)] string Reason)
        : IRequest,
            IHasReason;

    public override async Task<Refusal?> Execute(Episode entity, Request request, UnitOfWork work)
    {
        if (request.UntilAt <= entity.UntilAt)
            return Refusal.OfField("episode-shorter", "untilAt", "延长后的时间应晚于原定的解除时间；如需提前结束，请用“解除”。");
        await staging.LockDecisions(work.Cancellation);
        if (await staging.CheckEndTime(entity, request.UntilAt, work.Cancellation) is { } unfit)
            return unfit;
        entity.EndStageAt(request.UntilAt);
        if (await staging.AbsorbLowerEpisodes(entity, work) is { } why)
            return why;
        work.AddHistory($"预警延长至{BeijingTime.ClockOf(request.UntilAt):yyyy-MM-dd HH:mm}").Publish(entity.ToChangedEvent(work));
        entity.NotifyEnterprises(work);
        return null;
    }
}
