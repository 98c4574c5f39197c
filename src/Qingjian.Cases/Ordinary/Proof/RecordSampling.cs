using Qingjian.Cases.Ordinary.HeldEvidence;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>登记采样情况: records the details of a monitoring report's sampling record and laboratory certificate. A faulty sampling is stored as entered, and
/// prevents a penalty from relying on the report. For the report on a sample of a visit, what the sample says replaces what is sent.</summary>
internal sealed partial class RecordSampling(CaseServices services, ElementLaw law, HeldResults results) : CaseAction<RecordSampling.Request>(services)
{
    /// <param name="EvidenceId">The report.</param>
    /// <param name="FileId">The sampling record; null keeps the one that was entered before.</param>
    /// <param name="Method">Id of a <see cref="SamplingMethod"/>.</param>
    /// <param name="Standard">The standard, for a method that names none.</param>
    /// <param name="Demanded">The required number of samples, for a method that names no standard.</param>
    internal sealed record Request(
        long Version,
        [FormField("监测报告", Code = "no-report", From = SamplingFact.Report)] string EvidenceId,
        [FormField("采样记录", Optional = true, Hint = "如附在报告后面，请再次上传该报告。")] string? FileId,
        [FormField("采样日期", NotFuture = true, From = SamplingFact.Detail)] DateOnly On,
        [FormField("采样方式", From = SamplingFact.Detail)] string Method,
        [FormField("规定样品数量的标准和条款", Optional = true, From = SamplingFact.Detail)] string? Standard,
        [FormField("标准要求的样品数", Min = 1, Max = 1000, Optional = true, From = SamplingFact.Detail)] int? Demanded,
        [FormField("实际的样品数", Min = 1, Max = 1000, Hint = "得出这一结果所用的样品或测量次数。", From = SamplingFact.Detail)] int Taken,
        [FormField("采样点位", From = SamplingFact.Detail)] string Point,
        [FormField("点位符合排放标准和监测规范", Optional = true, From = SamplingFact.Detail)] bool PointConforms,
        [FormField("采样人员", Hint = "两人以上，用顿号隔开。", From = SamplingFact.Detail)] string Samplers,
        [FormField("采样人员都有上岗资格，记录上的签名和时间已经核对", Optional = true, From = SamplingFact.Detail)] bool SamplersQualified,
        [FormField("当事人是否在场", From = SamplingFact.Detail)] Attendance Attendance,
        [FormField("在场人或见证人", Optional = true, Hint = "请填写身份；如全程录像，请填写录像的名称。", From = SamplingFact.Detail)] string? Attended,
        [FormField("监测机构", From = SamplingFact.Laboratory)] string Laboratory,
        [FormField("资质认定证书（CMA）编号", From = SamplingFact.Certificate)] string Accreditation,
        [FormField("证书有效期至", From = SamplingFact.Certificate)] DateOnly AccreditedUntil,
        [FormField("监测项目和方法在资质认定的范围内", Optional = true, From = SamplingFact.Detail)] bool Covered
    ) : IRequest;

    [GeneratedRegex(@"[、，,；;\s和]+")]
    private static partial Regex NameSeparator { get; }

    protected override async Task<bool> IsOffered(CaseWork work) => (await work.LoadEvidence()).Any(each => each.MonitoringReport);

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-report",
                "是本案的监测报告",
                "",
                async it => !(await it.Work.LoadEvidence()).Any(each => each.MonitoringReport && each.Id == it.Request.EvidenceId),
                "未找到该监测报告，或已被排除，请刷新后重新选择。"
            )
            {
                Field = "evidenceId",
            },
            new(
                "sampling-day",
                "采样不晚于取得报告",
                "",
                async it => (await it.Work.LoadEvidence()).Any(each => each.Id == it.Request.EvidenceId && each.TakenOn < it.Request.On),
                "采样日期不能晚于取得报告的提取日期，请核对。"
            )
            {
                Field = "on",
            },
            new("required", "选定采样方式", "", it => FindMethod(it) is null, "请从列表中选择采样方式。") { Field = "method" },
            new(
                "required",
                "其他采样方式写明标准和它要求的样品数",
                "",
                it => FindMethod(it) is { Samples: null } && (it.Request.Demanded is null || string.IsNullOrWhiteSpace(it.Request.Standard)),
                "请填写规定样品数量的标准和条款，以及其要求的样品数。"
            )
            {
                Field = "standard",
            },
            new(
                "required",
                "采样人员不少于两人",
                "",
                it => NameSeparator.Split(it.Request.Samplers).Where(name => name.Length > 0).Distinct().Count() < 2,
                "请填写两名以上采样人员的姓名，用顿号隔开；只有一人采样的报告不能使用，请“排除证据”。"
            )
            {
                Field = "samplers",
            },
            new(
                "required",
                "写明在场人或见证人",
                "",
                it => it.Request.Attendance != Attendance.Nobody && string.IsNullOrWhiteSpace(it.Request.Attended),
                "请填写在场人或见证人。"
            )
            {
                Field = "attended",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (row, evidence) = (await EvidenceLinks.FindOrAdd(work), await work.LoadEvidence());
        var report = evidence.Single(each => each.Id == request.EvidenceId);
        var recordId = row.Samplings.FirstOrDefault(each => each.ReportId == report.Id && evidence.Any(piece => piece.Id == each.RecordId))?.RecordId;
        var sampled = SampledReport.Group(await results.ListSamples(work.Case, work.Cancellation)).FirstOrDefault(each => each.Id == report.OriginId);
        recordId ??= evidence.FirstOrDefault(piece => piece.Origin == "sample" && piece.OriginId == sampled?.Samples[0].Id)?.Id;
        if (UserInput.Optional(request.FileId) is { } fileId)
        {
            var record = new AddEvidence.Request(
                EvidenceKind.Documentary,
                $"{report.Name}的采样记录",
                fileId,
                report.TakenOn,
                request.Laboratory,
                "采样的时间、点位、数量和在场人员",
                MonitoringReport: false,
                ResultToldOn: null,
                request.Version,
                ProofPoint.Data
            );
            if (!(await AddEvidence.AddStoredFile(work, record)).Try(out var piece, out var why))
                return why;
            recordId = piece.Id;
        }
        if (recordId is null)
            return Refusal.OfField("required", "fileId", "请上传采样记录。没有采样记录的报告不能用来认定超标。");
        var known = sampled?.DescribeSampling();
        if (known?.Method is { } recorded && recorded != request.Method)
            return Refusal.OfField("sampling-differs", "method", "采样方式与样品的采样记录不一致，请刷新后重新填写。");
        var method = law.SamplingMethods(work.Case.ActTo).Single(each => each.Id == request.Method);
        var sampling = new Sampling(
            report.Id,
            recordId,
            request.On,
            method.Id,
            method.Samples is null ? request.Standard!.Trim() : method.Standard!,
            method.Samples ?? request.Demanded!.Value,
            request.Taken,
            request.Point.Trim(),
            request.PointConforms,
            request.Samplers.Trim(),
            request.SamplersQualified,
            request.Attendance,
            request.Attended?.Trim() ?? "",
            request.Laboratory.Trim(),
            request.Accreditation.Trim(),
            request.AccreditedUntil,
            request.Covered
        );
        sampling = known?.ApplyTo(sampling) ?? sampling;
        row.Samplings = [.. row.Samplings.Where(each => each.ReportId != report.Id), sampling];
        work.Case.EvidenceVersion++;
        var summary = sampling.Faults.Count > 0 ? string.Join('；', sampling.Faults) : $"{sampling.Taken}个样品，符合要求";
        work.AddHistory(
            $"登记“{report.Name}”的采样情况：{summary}",
            $"{sampling.Laboratory}（{sampling.Accreditation}），{sampling.Samplers}采样，{sampling.Attendance.InChinese()}"
        );
        return null;
    }

    private SamplingMethod? FindMethod(CaseRequest<Request> it) => law.SamplingMethods(it.Case.ActTo).FirstOrDefault(each => each.Id == it.Request.Method);
}
