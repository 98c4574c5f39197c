using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>作废 an order or notice that was not served. The step that made it is open again.</summary>
internal sealed class CancelPaper(CaseOffice office) : ActOnPaper<Reasoned>(office)
{
    protected override Refusal? Not(CaseWork work, Paper paper) =>
        paper.Service is not null ? Refusal.Of("paper-served", "文书已经送达，不得作废；文字有误的请制作补正书。")
        : paper.CancelledReason is not null ? Refusal.Of("paper-cancelled", "该文书已作废。")
        : paper.Code is not ("DOC08" or "DOC15" or "DOC18" or "DOC18H" or "DOC20" or "DOC39")
            ? Refusal.Of("paper-internal", $"《{paper.Title}》是已完成步骤的记录，不能作废；需要更改的请退回重新办理。")
        : null;

    protected override async Task<Refusal?> Do(CaseWork work, Paper paper, Reasoned request)
    {
        var file = work.Case;
        if (file.Hearing is { RecordedAt: null } hearing && hearing.NoticePaperId == paper.Id)
            file.Hearing = null;
        if (file.Notice?.PaperId == paper.Id)
            file.Notice = null;
        if (file.Rectification?.PaperId == paper.Id)
            (file.Rectification, file.EarlierOrders) = (file.EarlierOrders.LastOrDefault(), [.. file.EarlierOrders.SkipLast(1)]);
        work.Say($"作废《{paper.Title}》{paper.Number}");
        return await work.Void(paper, request.Reason.Trim());
    }
}
