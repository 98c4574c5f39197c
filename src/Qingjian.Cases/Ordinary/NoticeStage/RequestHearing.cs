namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>申请听证 (办法30 art 46): by the party in its own account, or by an officer who received it on paper.</summary>
internal sealed class RequestHearing(CaseServices services, FileStore files) : CaseAction<RequestHearing.Request>(services)
{
    /// <param name="Reason">Why; may be empty, the party need not say.</param>
    /// <param name="On">Beijing day on which the paper was handed in or posted; null for today.</param>
    /// <param name="FileId">Scan of the request.</param>
    internal sealed record Request(
        [FormField("申请听证的理由", MaxLength = FormFieldAttribute.Paragraphs, Optional = true)] string Reason,
        long Version,
        [FormField("提出日期", Optional = true, Hint = "如当面提交，请填写收到的日期；如邮寄，请填写邮戳日期。", From = ClockFact.Today)] DateOnly? On = null,
        [FormField("听证申请书", Optional = true)] string? FileId = null
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules => [.. PartyWindow.HearingRequestRules.Select(rule => rule.For<CaseWork>(PartyWindow.LoadForCaller))];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            PartyWindow.DayFits.For<CaseRequest<Request>>(async it => (await PartyWindow.LoadForCaller(it.Work), it.Request.On)),
            PartyWindow.AskedInTime.For<CaseRequest<Request>>(async it => (await PartyWindow.LoadForCaller(it.Work), it.Request.On)),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var day = (await PartyWindow.LoadForCaller(work)).ResolveSubmitDay(request.On);
        if (request.FileId is { } id)
        {
            if ((await files.Find([id], work.Cancellation)).SingleOrDefault() is not { } sheet)
                return Refusal.OfField("no-file", "fileId", "未找到听证申请书，请重新上传。");
            work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        }
        caseFile.Defence = (caseFile.Defence ?? new Defence()) with { HearingAskedAt = day == work.Today ? work.Now : BeijingTime.StartOf(day) };
        await work.Clocks.End(caseFile.Id, "hearing_request", day, "已申请听证", work.Cancellation);
        caseFile.ReturnToNotified();
        work.AddHistory("申请听证", request.Reason);
        return null;
    }
}
