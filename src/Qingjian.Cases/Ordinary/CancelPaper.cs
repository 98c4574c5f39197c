using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary;

/// <summary>作废 an order or notice that was not served. The step that made it is open again.</summary>
internal sealed class CancelPaper(CaseServices services) : PaperAction<ReasonRequest>(services)
{
    protected override Rule<CaseWork>[] PaperRules =>
        [
            new("paper-served", "文书尚未送达", "", it => it.Sheet.Service is not null, "文书已经送达，不得作废；如文字有误，请制作补正书。"),
            new("paper-cancelled", "文书没有作废", "", it => it.Sheet.CancelledReason is not null, "该文书已作废。"),
            new("paper-internal", "是责令改正、告知、听证通知或者催告的文书", "", it =>
                it.Sheet
                    is {
                        Code: not (
                            PaperCode.ResultNotice
                            or PaperCode.RectificationOrder
                            or PaperCode.PenaltyNotice
                            or PaperCode.PenaltyNoticeWithHearing
                            or PaperCode.HearingNotice
                            or PaperCode.PaymentDemand
                        )
                    } paper
                    ? $"《{paper.Title}》是已完成步骤的记录，不能作废；如需要更改，请退回重新办理。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Paper paper, ReasonRequest request)
    {
        var caseFile = work.Case;
        if (caseFile.Hearing is { RecordedAt: null } hearing && hearing.NoticePaperId == paper.Id)
            caseFile.Hearing = null;
        if (caseFile.Notice?.PaperId == paper.Id)
            caseFile.Notice = null;
        if (caseFile.Rectification?.PaperId == paper.Id)
            (caseFile.Rectification, caseFile.EarlierOrders) = (caseFile.EarlierOrders.LastOrDefault(), [.. caseFile.EarlierOrders.SkipLast(1)]);
        work.AddHistory($"作废《{paper.Title}》{paper.Number}");
        return await work.Void(paper, request.Reason.Trim());
    }
}
