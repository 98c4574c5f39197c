namespace Qingjian.Ambient.Appraisal.Audits;

/// <summary>报告整改: the audited station reports how it has rectified the findings.</summary>
internal sealed class MendStation(FileStore files) : EntityAction<StationAudit, MendStation.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("整改情况", MaxLength = 2000, Hint = "请逐条填写。")] string Text,
        [FormField("证明材料", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override Task<Refusal?> Guard(StationAudit entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.AuditorId) ? Refusal.Of("station-audit-station", "整改情况由被核查的监测站报告，请等待。") : null);

    public override async Task<Refusal?> Execute(StationAudit entity, Request request, UnitOfWork work)
    {
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        entity.Mendings = [.. entity.Mendings, new(work.Caller.PersonId, work.Caller.Name, work.Now, UserInput.Text(request.Text), request.FileIds ?? [])];
        work.AddEvidenceDetail(entity.Mendings[^1]);
        return null;
    }
}
