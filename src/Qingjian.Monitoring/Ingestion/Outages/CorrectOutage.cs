namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Gives an outage other times. The days of the old and of the new times are counted again.</summary>
internal sealed class CorrectOutage(OutageGuards guards, OutageRecounts recounts) : EntityAction<Outage, CorrectOutage.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("原因和依据", MaxLength = 500, Hint = "企业也能看到", Example = "例如：本局专线被挖断，见运营商故障单")] string Reason,
        [FormField("开始时间")] DateTimeOffset Since,
        [FormField("恢复时间", Optional = true, Hint = "尚未恢复的留空")] DateTimeOffset? EndedAt = null
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Guard(Outage entity, UnitOfWork work) =>
        Task.FromResult(
            guards.CheckArea()
                ?? (entity is { Cause: not OutageCause.Entered, EndedAt: null } ? Refusal.Of("outage-lasts", "系统测得的中断仍在持续，请在恢复后修改。") : null)
        );

    public override async Task<Refusal?> Execute(Outage entity, Request request, UnitOfWork work)
    {
        if (request.EndedAt is null && entity.Cause != OutageCause.Entered)
            return Refusal.OfField("outage-end", "endedAt", "本次中断已经恢复，请填写恢复时间。");
        if (await guards.CheckTimes(entity.Id, request.Since, request.EndedAt, work.Cancellation) is { } refusal)
            return refusal;
        var before = entity.FormatTimes();
        recounts.Enqueue(entity.Since, entity.EndedAt);
        (entity.Since, entity.EndedAt, entity.Note, entity.Deducted) = (request.Since, request.EndedAt, request.Reason.Trim(), true);
        recounts.Enqueue(entity.Since, entity.EndedAt);
        work.AddHistory($"起止时间由“{before}”改为“{entity.FormatTimes()}”");
        return null;
    }
}
