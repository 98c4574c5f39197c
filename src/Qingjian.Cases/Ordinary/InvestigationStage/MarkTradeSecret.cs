namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>标记商业秘密 (办法30 art 79): the file of a piece of evidence is bound in the 副卷. The piece still counts as evidence.</summary>
internal sealed class MarkTradeSecret(CaseServices services) : CaseAction<MarkTradeSecret.Request>(services)
{
    /// <param name="Lifted">The piece holds no trade secret after all, and returns to the 正卷.</param>
    internal sealed record Request(
        long Version,
        [FormField("证据", Code = "no-evidence")] string EvidenceId,
        [FormField("理由", MaxLength = 500)] string Reason,
        [FormField("取消标记，装回正卷", Optional = true)] bool Lifted = false
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(work.ByHandler);

    protected override Rule<CaseWork>[] Rules => [CaseRules.Handler];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var pieces = work.Db.Set<CaseEvidence>().Where(each => each.CaseId == work.Case.Id && each.FileId != null);
        if (await pieces.SingleOrDefaultAsync(each => each.Id == request.EvidenceId, work.Cancellation) is not { } piece)
            return Refusal.OfField("no-evidence", "evidenceId", "未找到该证据的文件，请刷新后重新选择。");
        piece.TradeSecret = request.Lifted ? null : request.Reason.Trim();
        work.AddHistory($"{(request.Lifted ? "取消" : "")}标记商业秘密：{piece.Name}");
        return null;
    }
}
