namespace Qingjian.Ambient.Appraisal.Audits;

/// <summary>记录问题.</summary>
internal sealed class NoteStationFinding : EntityAction<StationAudit, NoteStationFinding.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("程度", Hint = "影响数据真实或准确的是严重问题。")] StationFault Severity,
        [FormField("问题", MaxLength = 500)] string Text
    ) : IRequest;

    public override Task<Refusal?> Guard(StationAudit entity, UnitOfWork work) => Task.FromResult(entity.CheckAuditor(work.Caller));

    public override Task<Refusal?> Execute(StationAudit entity, Request request, UnitOfWork work)
    {
        entity.Findings = [.. entity.Findings, new(request.Severity, UserInput.Text(request.Text))];
        work.AddHistory($"记录{request.Severity.InChinese()}问题").WithReason(request.Text);
        return Task.FromResult<Refusal?>(null);
    }
}
