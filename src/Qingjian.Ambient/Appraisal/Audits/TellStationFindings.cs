namespace Qingjian.Ambient.Appraisal.Audits;

/// <summary>反馈: sends the findings to the station, after which the audit counts towards the score. An audit without findings is closed.</summary>
internal sealed class TellStationFindings : EntityAction<StationAudit, TellStationFindings.Request>
{
    internal sealed record Request(long Version, [FormField("整改期限", Optional = true, Hint = "未发现问题时无需填写，核查随即结束。")] DateOnly? Due = null)
        : IRequest;

    public override Task<Refusal?> Guard(StationAudit entity, UnitOfWork work) => Task.FromResult(entity.CheckAuditor(work.Caller));

    public override Task<Refusal?> Execute(StationAudit entity, Request request, UnitOfWork work)
    {
        if (entity.Findings.Count == 0)
            entity.State = StationAuditState.Closed;
        else if (request.Due is { } due && due >= work.Today && due <= work.Today.AddYears(1))
            entity.DueAt = BeijingTime.EndOf(due);
        else
            return Task.FromResult<Refusal?>(Refusal.OfField("station-audit-due", "due", "已发现问题，请填写今天起一年之内的整改期限。"));
        work.AddHistory(entity.Findings.Count == 0 ? "反馈：没有发现问题" : $"反馈{entity.Findings.Count}个问题");
        return Task.FromResult<Refusal?>(null);
    }
}
