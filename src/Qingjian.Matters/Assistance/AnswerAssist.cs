namespace Qingjian.Matters.Assistance;

/// <summary>交回证据: the files with their digests and their custody, all in the evidence log with the step.</summary>
internal sealed class AnswerAssist(FileStore files) : EntityAction<AssistRequest, AnswerAssist.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("调查情况", MaxLength = 4000)] string Answer,
        [FormField("证据")] IReadOnlyList<string> FileIds,
        [FormField("取证人", MaxLength = 100, Hint = "两名执法人员的姓名和证号")] string TakenBy,
        [FormField("取证时间")] DateTimeOffset TakenAt,
        [FormField("取证地点")] string TakenWhere,
        [FormField("取证方式", Example = "例如：现场拍摄；复印件经核对与原件无误，原件存于该公司财务室")] string How
    ) : IRequest;

    public override Task<Refusal?> Guard(AssistRequest entity, UnitOfWork work) => Task.FromResult(entity.CheckIsHelper(work.Caller));

    public override async Task<Refusal?> Execute(AssistRequest entity, Request request, UnitOfWork work)
    {
        if (request.TakenAt > work.Now)
            return Refusal.OfField("assist-time", "takenAt", "取证时间不能晚于当前时间。");
        var found = await files.Find([.. request.FileIds], work.Cancellation);
        if (found.Count < request.FileIds.Distinct().Count())
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未找到，请重新上传。");
        var custody = new Custody(
            request.TakenBy.Trim(),
            request.TakenAt,
            request.TakenWhere.Trim(),
            request.How.Trim(),
            work.Caller.Name,
            work.Now,
            [.. found.Select(file => new Exhibit(file.Id, file.Name, file.Sha256))]
        );
        (entity.Answer, entity.Custodies) = (request.Answer.Trim(), [.. entity.Custodies, custody]);
        work.AddHistory($"交回证据{found.Count}件").WithReason(request.Answer).AddEvidenceDetail(custody);
        return null;
    }
}
