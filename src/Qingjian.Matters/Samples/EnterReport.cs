using Qingjian.Judgement.Measurements;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Samples;

/// <summary>Enters a report on one bottle, whoever typed it, and has its rows recorded as measurements. The party has to be told of every report.</summary>
internal sealed class EnterReport(MattersDb db, IMeasurements measurements, ISamplingMethods methods, FollowResults follow)
    : EntityAction<FieldSample, EnterReport.Request>
{
    /// <param name="Receipt">Is entered if the sample has none yet.</param>
    internal sealed record Request(SampleReport Report, LaboratoryReceipt? Receipt, string EnteredBy);

    public override async Task<Refusal?> Execute(FieldSample entity, Request request, UnitOfWork work)
    {
        var report = request.Report;
        var unfit = entity.Receipt is null && request.Receipt is { } receipt ? ReceiveSample.AddReceipt(entity, receipt, "receivedAt", work) : null;
        // A report of the bureau's own laboratory is signed and cannot be sent back, so a receipt that does not fit the chain is only left out.
        if (unfit is not null && report.PaperId is null)
            return unfit;
        var earliest = BeijingTime.DayOf(entity.Receipt?.At ?? entity.TakenAt);
        if (report.Day < earliest)
            return Refusal.OfField(
                "sample-time",
                "day",
                $"报告日期不能早于{(entity.Receipt is null ? "采样" : "实验室接收")}之日（{BeijingTime.InChinese(earliest)}）。"
            );
        if (!(await RecordRows(entity, request, work)).Try(out var values, out var why))
            return why;
        report = report with { Result = values };
        var (title, details) = DescribeEntry(entity, report);
        work.AddHistory(title).WithReason(details + DescribeMisreadings(report)).AddEvidenceDetail(new { Report = report, entity.Receipt });
        if (report.Files is [var file, ..])
            work.AttachDigest(file.Sha256);
        (entity.Reports, entity.State, entity.Holder) = ([.. entity.Reports, report], FieldSampleState.Reported, report.Laboratory ?? entity.Holder);
        await (await SampleGroup.Load(db, entity, work.Cancellation)).CancelUnservedNotices(db, $"其后登记了报告 {report.Number}", work.Cancellation);
        await follow.UpdateInbox(entity, work);
        return null;
    }

    private static (string Title, string Details) DescribeEntry(FieldSample sample, SampleReport report)
    {
        if (sample.Reports is not [.., var earlier])
            return ($"登记结果，报告 {report.Number}", report.Result);
        var values = earlier.Result == report.Result ? $"数值未变：{report.Result}。" : $"原为：{earlier.Result}。现为：{report.Result}。";
        return (
            $"更正结果，报告 {report.Number}（{BeijingTime.InChinese(report.Day)}）取代报告 {earlier.Number}（{BeijingTime.InChinese(earlier.Day)}）",
            report.CorrectedFor is { } reason ? $"{values}更正原因：{reason}" : values
        );
    }

    private static string DescribeMisreadings(SampleReport report) =>
        string.Concat(
            from row in report.Rows ?? []
            where row.Recognised is not null && row.Recognised != row.Value
            select $"（{UserInput.Line(row.Factor)}原识别为{UserInput.Line(row.Recognised)}，已更正）"
        );

    // Returns the values in words.
    private async Task<Outcome<string>> RecordRows(FieldSample sample, Request request, UnitOfWork work)
    {
        var rows = request.Report.Rows ?? [];
        // The values of an imported result belong to its import, so its report only adds the file and the laboratory's certificate.
        if (sample.InspectionId.Length == 0)
            return rows.Count > 0
                ? Refusal.OfField("sample-imported", "rows", "导入的结果请重新导入更正，此处只补报告。")
                : SampleReport.DescribeValues(await measurements.ListByIds([.. sample.Verdict?.MeasurementIds ?? []], work.Cancellation));
        if (rows.Count == 0 && request.Report.PaperId is null)
            return Refusal.OfField("required", "rows", "请至少填写一项监测结果。");
        var reported = ToReported(sample, rows, request.EnteredBy) with { Laboratory = request.Report.Laboratory ?? "", ReportNo = request.Report.Number };
        if (!(await measurements.Check(reported, work.Cancellation)).Try(out var judged, out var why))
            return why;
        work.Publish(reported);
        return SampleReport.DescribeValues(judged);
    }

    public MeasurementsReported ToReported(FieldSample sample, IReadOnlyList<ResultRow> rows, string enteredBy)
    {
        var mode = ToMode(sample.Details?.Method);
        return new(
            new(MeasurementOriginKind.FieldSample, sample.Id),
            sample.Version,
            sample.Division,
            sample.EnterpriseId,
            sample.Target,
            rows.Count == 0 ? [] : [new(sample.Bottle, FindMedium(sample), sample.Details?.OutletId, sample.Point, sample.TakenAt, rows, mode)],
            enteredBy
        )
        {
            InspectionId = sample.InspectionId,
        };
    }

    // Null leaves the medium to the outlet, or else to the factors.
    private MeasuredMedium? FindMedium(FieldSample sample) =>
        methods.SamplingMethods(BeijingTime.DayOf(sample.TakenAt)).FirstOrDefault(each => each.Id == sample.Details?.Method)?.Element switch
        {
            "water" => MeasuredMedium.Water,
            "air" => MeasuredMedium.Air,
            _ => null,
        };

    private static SamplingMode ToMode(string? method) =>
        method switch
        {
            "daily" => SamplingMode.DailyMean,
            "hour" or "spaced" or "boundary" or "fume" => SamplingMode.HourlyMean,
            _ => SamplingMode.Grab,
        };
}

/// <summary>Enters a report that the bureau's own laboratory signed, so that nobody types it again.</summary>
[StoredName("Qingjian.Matters.Samples.TakeLaboratoryReport", Title = "把本局实验室的报告登记到样品")]
internal sealed class TakeLaboratoryReport(MattersDb db, Workflow<FieldSample> workflow) : IHandle<BottleAnalysed>
{
    public async Task HandleEvent(BottleAnalysed message, CancellationToken ct)
    {
        var sample = await db.Set<FieldSample>().FindAsync([message.BottleId], ct);
        if (sample is null || sample.State == FieldSampleState.Void || sample.Reports.Any(each => each.PaperId == message.PaperId))
            return;
        var report = new SampleReport(message.ReportNo, BeijingTime.DayOf(message.SignedAt), "", [], db.Now)
        {
            Laboratory = message.Laboratory,
            Accreditation = UserInput.Optional(message.Accreditation),
            Rows = message.Rows,
            PaperId = message.PaperId,
        };
        var receipt = new LaboratoryReceipt(message.Laboratory, message.ReceivedBy, message.ReceivedAt, SealFound.Described, message.Condition);
        if (await workflow.Run<EnterReport, EnterReport.Request>(sample, new(report, receipt, message.SignedBy), ct) is { } refusal)
            throw new InvalidOperationException(refusal.Message);
    }
}
