namespace Qingjian.Matters.Samples;

/// <summary>登记结果 with the laboratory's report. A corrected result is a further report, and the party must be notified again.</summary>
internal sealed class ReportSample(FileStore files) : EntityAction<FieldSample, ReportSample.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("报告编号", MaxLength = 60)] string Number,
        [FormField("报告日期", NotFuture = true, Code = "sample-time")] DateOnly Day,
        [FormField("监测结果", MaxLength = 1000, Example = "例如：化学需氧量 86 mg/L，超过限值 50 mg/L")] string Result,
        [FormField("监测报告")] IReadOnlyList<string> FileIds
    ) : IRequest;

    public override async Task<Refusal?> Execute(FieldSample entity, Request request, UnitOfWork work)
    {
        var received = BeijingTime.DayOf(entity.Receipt?.At ?? entity.TakenAt);
        if (request.Day < received)
            return Refusal.OfField("sample-time", "day", $"报告日期应在实验室接收之日（{BeijingTime.InChinese(received)}）和今天之间。");
        if (!(await SampleFile.FindByIds(request.FileIds, files, work.Cancellation)).Try(out var found, out var why))
            return why;
        var report = new SampleReport(UserInput.Line(request.Number), request.Day, UserInput.Text(request.Result), found, work.Now);
        work.AddHistory($"{(entity.Reports.Count == 0 ? "登记" : "更正")}结果，报告 {report.Number}")
            .WithReason(report.Result)
            .AttachDigest(found[0].Sha256)
            .AddEvidenceDetail(report);
        entity.Reports = [.. entity.Reports, report];
        return null;
    }
}
