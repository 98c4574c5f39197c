namespace Qingjian.Insight.Reports;

/// <summary>重新编制: a report that was approved before its period had ended is a draft again, with the figures of the whole period.</summary>
internal sealed class RedoReport(InsightDb db, DraftReport draft) : ActOn<Report, Plain>
{
    public override async Task<Refusal?> Do(Report thing, Plain ask, Work work)
    {
        // The file that was approved stays under the digest that the history and the evidence log name.
        var approved = await db.ReportFiles.SingleAsync(file => file.ReportId == thing.Id, work.Cancellation);
        db.Remove(approved);
        db.ReportFiles.Add(new() { ReportId = $"{thing.Id}/{thing.DocxSha256}", Docx = approved.Docx });
        work.Because($"原报告只统计到{BeijingTime.InChinese(BeijingTime.DayOf(thing.MadeAt))}，不再有效。");
        (thing.Figures, thing.Sections) = await draft.Count(thing.Kind, thing.Division, thing.FromDay, thing.ToDay, work.Cancellation);
        (thing.MadeAt, thing.StandsSince) = (work.Now, work.Now);
        (thing.SubmittedBy, thing.ApprovedByName, thing.ApprovedAt, thing.SentAt, thing.DocxSha256) = (null, null, null, null, null);
        return null;
    }
}
