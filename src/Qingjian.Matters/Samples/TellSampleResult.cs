namespace Qingjian.Matters.Samples;

/// <summary>告知当事人 (办法30 art 29), whatever the result. A file without proof of it has a fatal defect (评查细则 item 14).</summary>
internal sealed class TellSampleResult(FileStore files) : EntityAction<FieldSample, TellSampleResult.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("告知对象", MaxLength = 60, Example = "例如：环保负责人 吴某")] string To,
        [FormField("告知日期", NotFuture = true, Code = "sample-time")] DateOnly Day,
        [FormField("告知方式", MaxLength = 60, Example = "例如：直接送达监测结果告知书")] string How,
        [FormField("告知凭证", Hint = "送达回证、签收页或邮寄回执")] IReadOnlyList<string> FileIds
    ) : IRequest;

    public override async Task<Refusal?> Execute(FieldSample entity, Request request, UnitOfWork work)
    {
        var report = entity.Reports[^1];
        if (request.Day < report.Day)
            return Refusal.OfField("sample-time", "day", $"告知日期应在报告日期（{BeijingTime.InChinese(report.Day)}）和今天之间。");
        if (!(await SampleFile.FindByIds(request.FileIds, files, work.Cancellation)).Try(out var found, out var why))
            return why;
        var notice = new ResultTold(report.Number, UserInput.Line(request.To), request.Day, UserInput.Line(request.How), found);
        entity.Notices = [.. entity.Notices, notice];
        work.AddHistory($"{BeijingTime.InChinese(notice.Day)}将报告 {report.Number} 的结果告知{notice.To}").WithReason(notice.How).AddEvidenceDetail(notice);
        return null;
    }
}
