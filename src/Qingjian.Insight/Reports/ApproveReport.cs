namespace Qingjian.Insight.Reports;

/// <summary>审批通过: the report is fixed as DOCX, its digest in the evidence log. Nobody approves his own.</summary>
internal sealed class ApproveReport(InsightDb db) : ActOn<Report, Opinion>
{
    public override Task<Refusal?> Not(Report thing, Work work) =>
        Task.FromResult(
            !work.Caller.IsAmong(thing.Writers) ? thing.Incomplete() : Refusal.OfCaller("own-report", "报告不能由编制人或者提交人自己审批，请由另一人审批。")
        );

    public override Task<Refusal?> Do(Report thing, Opinion ask, Work work)
    {
        (thing.ApprovedByName, thing.ApprovedAt, thing.StandsSince) = (work.Caller.Name, work.Now, work.Now);
        var docx = ReportPaper.Write(thing, work.Now, draft: false);
        thing.DocxSha256 = Convert.ToHexStringLower(SHA256.HashData(docx));
        db.ReportFiles.Add(new ReportFile { ReportId = thing.Id, Docx = docx });
        work.Because(ask.Reason).Fixed(thing.DocxSha256).Act.Enter("evidence.add", thing.DocxSha256, docx.Length);
        return Task.FromResult<Refusal?>(null);
    }
}
