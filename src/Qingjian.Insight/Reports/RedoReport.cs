namespace Qingjian.Insight.Reports;

/// <summary>重新编制: a report that was approved before its period had ended is a draft again, with the figures of the whole period.</summary>
internal sealed class RedoReport(InsightDb db, DraftReport draft) : EntityAction<Report, EmptyRequest>
{
    public override async Task<Refusal?> Execute(Report entity, EmptyRequest request, UnitOfWork work)
    {
        // The approved file is retained under the digest that the history and the evidence log refer to.
        var approved = await db.ReportFiles.SingleAsync(file => file.ReportId == entity.Id, work.Cancellation);
        db.Remove(approved);
        db.ReportFiles.Add(new() { ReportId = $"{entity.Id}/{entity.DocxSha256}", Docx = approved.Docx });
        work.WithReason($"原报告只统计到{BeijingTime.InChinese(BeijingTime.DayOf(entity.MadeAt))}，不再有效。");
        (entity.Figures, entity.Sections) = await draft.Count(entity.Kind, entity.Division, entity.FromDay, entity.ToDay, work.Cancellation);
        (entity.MadeAt, entity.StandsSince) = (work.Now, work.Now);
        (entity.SubmittedBy, entity.ApprovedByName, entity.ApprovedAt, entity.SentAt, entity.DocxSha256) = (null, null, null, null, null);
        return null;
    }
}
