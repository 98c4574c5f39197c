namespace Qingjian.Insight.Reports;

/// <summary>审批通过: the report is archived as DOCX, with its digest in the evidence log. Nobody approves their own report.</summary>
internal sealed class ApproveReport(InsightDb db) : EntityAction<Report, Opinion>
{
    public override Task<Refusal?> Guard(Report entity, UnitOfWork work) =>
        Task.FromResult(
            !work.Caller.IsAmong(entity.Writers) ? entity.CheckComplete() : Refusal.OfCaller("own-report", "报告不能由编制人或提交人自己审批，请由另一人审批。")
        );

    public override Task<Refusal?> Execute(Report entity, Opinion request, UnitOfWork work)
    {
        (entity.ApprovedByName, entity.ApprovedAt, entity.StandsSince) = (work.Caller.Name, work.Now, work.Now);
        var docx = ReportPaper.Write(entity, work.Now, draft: false);
        entity.DocxSha256 = Convert.ToHexStringLower(SHA256.HashData(docx));
        db.ReportFiles.Add(new ReportFile { ReportId = entity.Id, Docx = docx });
        work.WithReason(request.Reason).AttachDigest(entity.DocxSha256).Audit.AddEvidence("evidence.add", entity.DocxSha256, docx.Length);
        return Task.FromResult<Refusal?>(null);
    }
}
