namespace Qingjian.Matters.Help.Audits;

/// <summary>登记整改: records that one problem was rectified. Rectifying the last problem completes the self-check.</summary>
internal sealed class MendProblem(FileStore files) : EntityAction<SelfAudit, MendProblem.Request>
{
    /// <param name="ItemId">The question whose answer was no.</param>
    internal sealed record Request(
        long Version,
        string ItemId,
        [FormField("整改情况", MaxLength = 1000, Code = "audit-mended")] string Mended,
        [FormField("附件", Optional = true, Hint = "整改前后的照片、单据。")] IReadOnlyList<string> FileIds
    ) : IRequest;

    public override async Task<Refusal?> Execute(SelfAudit entity, Request request, UnitOfWork work)
    {
        if (entity.Problems.FirstOrDefault(each => each.ItemId == request.ItemId && each.Mended is null) is not { } problem)
            return Refusal.OfField("audit-problem", "itemId", "请选择一个还没有整改的问题。");
        var description = UserInput.Text(request.Mended);
        var attached = request.FileIds.Distinct().ToList();
        if ((await files.Find(attached, work.Cancellation)).Count != attached.Count)
            return Refusal.OfField("file-missing", "fileIds", "部分附件未找到，请重新上传后再提交。");
        entity.Problems =
        [
            .. entity.Problems.Select(each => each == problem ? each with { Mended = description, MendedAt = work.Now, FileIds = attached } : each),
        ];
        if (entity.Problems.All(each => each.Mended is not null))
            entity.State = AuditState.Mended;
        work.AddHistory($"整改“{problem.Question}”").WithReason(description);
        return null;
    }
}
