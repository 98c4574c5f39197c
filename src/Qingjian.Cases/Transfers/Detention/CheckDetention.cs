using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>Records the legal office's opinion. An opinion for or against goes to the head on the approval form; otherwise the proposal is sent back to the
/// officers.</summary>
internal sealed class CheckDetention(CaseServices services) : ByApprover<DetentionTransfer, CheckDetention.Request>(services)
{
    /// <param name="Result">Null if only the text of the opinion states the result.</param>
    internal sealed record Request(
        long Version,
        [FormField("审核结果", Optional = true, Hint = "同意或不同意的交负责人决定，退回补正的交还承办人")] DetentionFinding? Result,
        [FormField("审核意见", MaxLength = 2000)] string Reason,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems
    {
        public bool Refuses() => Result is DetentionFinding.Opposed or DetentionFinding.SentBack;
    }

    protected override Task<Refusal?> Execute(DetentionTransfer procedure, Request request, CaseWork work)
    {
        procedure.LegalOpinion = new(request.Reason.Trim(), work.Caller.Name, work.Today) { Result = request.Result };
        if (request.Result == DetentionFinding.SentBack)
            procedure.State = DetentionState.SentBack;
        work.AddHistory(request.Result is { } result ? $"{work.Audit.Title}：{result.InChinese()}" : work.Audit.Title, request.Reason);
        return TransferGuards.Done;
    }
}
