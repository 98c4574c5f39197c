namespace Qingjian.Cases.Oversight;

/// <summary>报告整改, by its owner or a head of the agency.</summary>
internal sealed class ReportMending(FileStore store) : EntityAction<OversightFinding, ReportMending.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("整改情况", MaxLength = 2000)] string Report,
        [FormField("证明材料", Files = true, Optional = true)] IReadOnlyList<string>? Files = null
    ) : IRequest;

    public override Task<Refusal?> Guard(OversightFinding entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.Is(entity.OwnerId) || (entity.IsOfAgency(work.Caller) && work.Caller.May(Permission.DispatchTasks))
                ? null
                : Refusal.OfCaller("oversight-not-owner", "整改情况由责任人或被稽查单位的负责人报告。")
        );

    public override async Task<Refusal?> Execute(OversightFinding entity, Request request, UnitOfWork work)
    {
        List<string> files = [.. (request.Files ?? []).Distinct()];
        var proofs = await store.Find(files, work.Cancellation);
        if (proofs.Count < files.Count)
            return Refusal.OfField("oversight-file-unknown", "files", "部分文件未找到，请重新上传。");
        foreach (var proof in proofs)
            work.Audit.AddEvidence("evidence.add", proof.Sha256, proof.Size);
        (entity.Report, entity.Files, entity.ActedAt) = (UserInput.Text(request.Report), [.. entity.Files.Union(files)], work.Now);
        work.AddHistory(work.Today > entity.MendBy ? "逾期报告整改" : "报告整改").WithReason(entity.Report);
        return null;
    }
}
