namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>登记平台中断: the bureau enters an outage that the program did not notice, such as a cut of its own line.</summary>
internal static class EnterOutage
{
    internal sealed record Request(
        [FormField("原因和依据", MaxLength = 500, Hint = "企业也能看到", Example = "例如：本局专线被挖断，见运营商故障单")] string Reason,
        [FormField("开始时间")] DateTimeOffset Since,
        [FormField("恢复时间", Optional = true, Hint = "尚未恢复的留空")] DateTimeOffset? EndedAt = null
    );

    internal sealed record Entered(string Id);

    public static async Task<Outcome<Entered>> Handle(
        Request request,
        Workflow<Outage> workflow,
        OutageGuards guards,
        OutageRecounts recounts,
        CancellationToken ct
    )
    {
        var id = NewId.Make();
        if ((guards.CheckArea() ?? FormFields.Validate(request) ?? await guards.CheckTimes(id, request.Since, request.EndedAt, ct)) is { } refusal)
            return refusal;
        var outage = new Outage
        {
            Id = id,
            Cause = OutageCause.Entered,
            Since = request.Since,
            EndedAt = request.EndedAt,
            Note = request.Reason.Trim(),
        };
        recounts.Enqueue(outage.Since, outage.EndedAt);
        await workflow.Commit(outage, workflow.BeginCreate(outage, "enter", $"登记平台中断：{outage.FormatTimes()}", ct).WithReason(outage.Note));
        return new Entered(id);
    }
}
