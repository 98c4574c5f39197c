namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>陈述申辩 (办法30 arts 44, 45): by the party in its own account, or by an officer who received it on paper.</summary>
internal sealed class RecordStatement(CaseServices services, FileStore files) : CaseAction<RecordStatement.Request>(services)
{
    /// <param name="Text">What the party says.</param>
    /// <param name="FileIds">What it hands in.</param>
    /// <param name="On">Beijing day on which the paper was handed in or posted; null for today.</param>
    internal sealed record Request(
        [FormField("陈述申辩的内容", MaxLength = FormFieldAttribute.Paragraphs), SignerLabel("陈述申辩")] string Text,
        [FormField("当事人提交的材料", Optional = true), SignerLabel("附件")] IReadOnlyList<string> FileIds,
        long Version,
        [FormField("提出日期", Optional = true, Hint = "如当面提交，请填写收到的日期；如邮寄，请填写邮戳日期。", From = ClockFact.Today)] DateOnly? On = null
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules => [.. PartyWindow.StatementRules.Select(rule => rule.For<CaseWork>(PartyWindow.LoadForCaller))];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [PartyWindow.DayFits.For<CaseRequest<Request>>(async it => (await PartyWindow.LoadForCaller(it.Work), it.Request.On))];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var day = (await PartyWindow.LoadForCaller(work)).ResolveSubmitDay(request.On);
        var sheets = await files.Find([.. request.FileIds], work.Cancellation);
        if (sheets.Count != request.FileIds.Distinct().Count())
            return Refusal.OfField("no-file", "fileIds", "部分附件未找到，请重新上传。");
        foreach (var sheet in sheets)
            work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        var previous = caseFile.Defence ?? new Defence();
        caseFile.Defence = previous with
        {
            Statement = previous.Statement is { } earlierStatement
                ? $"{earlierStatement}\n{BeijingTime.InChinese(day)}补充：{request.Text.Trim()}"
                : request.Text.Trim(),
            FileIds = [.. previous.FileIds.Union(request.FileIds)],
            StatedAt = work.Now,
            StatedOn = day == work.Today ? null : day,
            StatedByName = work.Caller.EnterpriseId is null ? caseFile.Party.Name : work.Caller.Name,
            WaivedAt = null,
            WaivedByName = null,
            AnsweredAt = null,
            AnsweredByName = null,
        };
        // New evidence of the party reopens legal review and discussion (评查细则 items 17, 19).
        if (request.FileIds.Count > 0)
            caseFile.EvidenceVersion++;
        caseFile.ReturnToNotified();
        work.AddHistory(previous.Statement is null ? "提出陈述申辩" : "补充陈述申辩", request.Text.Trim());
        return null;
    }
}
