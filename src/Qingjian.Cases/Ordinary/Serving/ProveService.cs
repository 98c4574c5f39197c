using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>上传送达凭证 (办法30 art 59): attaches the signed receipt or other proof after the service was registered. A replaced proof stays in the case
/// file.</summary>
internal sealed class ProveService(CaseServices services) : PaperAction<ProveService.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("送达凭证")] string FileId,
        [FormField("更换的理由", Optional = true, MaxLength = 500)] string? Reason = null
    ) : IRequest;

    protected override Rule<CaseWork>[] PaperRules =>
        [new("not-served", "文书已经登记送达", "", it => it.Sheet is { Service: null } paper ? $"《{paper.Title}》尚未登记送达，请先登记。" : null)];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "required",
                "更换凭证的，写明理由",
                "",
                it => it.Work.Sheet.Service!.ProofFileId is not null && string.IsNullOrWhiteSpace(it.Request.Reason),
                "已有送达凭证，请填写更换的理由。"
            )
            {
                Field = "reason",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Paper paper, Request request)
    {
        var service = paper.Service!;
        var replaces = service.ProofFileId is not null;
        if (await work.Files.Find([request.FileId], work.Cancellation) is not [var stored])
            return Refusal.OfField("no-file", "fileId", "未找到上传的送达凭证，请重新上传。");
        work.Audit.AttachFile(stored.Id, stored.Sha256, stored.Size);
        paper.Service = service with { ProofFileId = stored.Id };
        work.AddHistory(
            $"{(replaces ? "更换" : "上传")}《{paper.Title}》{paper.Number}的送达凭证（{ServiceProof.DescribeProof(service.Method)}）",
            request.Reason?.Trim()
        );
        return null;
    }
}
