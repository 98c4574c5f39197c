namespace Qingjian.Matters.Samples;

/// <summary>登记结果 from the laboratory's report, for this bottle and for the other bottles of its record that the report covers. A corrected result is a
/// further report, which takes along the other bottles of the report that it replaces.</summary>
internal sealed class ReportSample(MattersDb db, FileStore files, EnterReport enter) : EntityAction<FieldSample, ReportSample.Request>
{
    /// <param name="ReceivedAt">With <paramref name="Seal"/> it takes the place of 实验室接收.</param>
    /// <param name="CorrectedFor">Is required for a correction, unless that only adds the report of an imported result.</param>
    internal sealed record Request(
        long Version,
        [FormField("监测报告")] IReadOnlyList<string> FileIds,
        [FormField("报告编号", MaxLength = 60, From = BottleFact.LastReport)] string Number,
        [FormField("报告日期", NotFuture = true, Code = "sample-time", From = BottleFact.ReportDay)] DateOnly Day,
        [FormField("监测机构", MaxLength = 60, From = BottleFact.Laboratory)] string Laboratory,
        [FormField("资质认定证书（CMA）编号", MaxLength = 60, From = BottleFact.Certificate)] string Accreditation,
        [FormField("证书有效期至", From = BottleFact.Certificate)] DateOnly AccreditedUntil,
        [FormField("实验室收样时间", Optional = true, Hint = "报告或交接单上有记载时填写")] DateTimeOffset? ReceivedAt = null,
        [FormField("收样时的封条", Optional = true)] SealFound? Seal = null,
        [FormField("封条的情况", Optional = true)] string? Note = null,
        [FormField("监测结果", Optional = true, From = BottleFact.LastReport)] IReadOnlyList<ResultRow>? Rows = null,
        IReadOnlyList<OtherBottle>? Others = null,
        [FormField("更正原因", Optional = true, MaxLength = 200, Example = "例如：实验室稀释倍数计算有误，重新出具报告")] string? CorrectedFor = null
    ) : IRequest;

    internal sealed record OtherBottle(string Id, IReadOnlyList<ResultRow> Rows);

    public override async Task<Refusal?> Execute(FieldSample entity, Request request, UnitOfWork work)
    {
        if (!(await SampleFile.FindByIds(request.FileIds, files, work.Cancellation)).Try(out var found, out var why))
            return why;
        if (request is { ReceivedAt: not null, Seal: null })
            return Refusal.OfField("sample-seal", "seal", "请选择收样时封条是否完好。");
        var earlierNumber = entity.Reports is [.., var earlier] ? earlier.Number : null;
        var reason = earlierNumber is null ? null : UserInput.Optional(UserInput.Line(request.CorrectedFor));
        if (earlierNumber is not null && reason is null && entity.InspectionId.Length > 0)
            return Refusal.OfField("required", "correctedFor", "请填写更正原因。");
        var report = new SampleReport(UserInput.Line(request.Number), request.Day, "", found, work.Now)
        {
            Laboratory = UserInput.Line(request.Laboratory),
            Accreditation = UserInput.Line(request.Accreditation),
            AccreditedUntil = request.AccreditedUntil,
            Rows = request.Rows,
            CorrectedFor = reason,
        };
        var receipt = request is { ReceivedAt: { } at, Seal: { } seal }
            ? new LaboratoryReceipt(report.Laboratory, "", at, seal, UserInput.Text(request.Note))
            : null;
        var group = await SampleGroup.Load(db, entity, work.Cancellation);
        foreach (var other in request.Others ?? [])
        {
            if (group.Samples.FirstOrDefault(each => each.Id == other.Id && each != entity && HasReport(each, earlierNumber)) is not { } sample)
                return Refusal.Of("sample-other", "一并登记的样品另有报告，或不是本次检查所采，请刷新后重新填写。");
            var entered = new EnterReport.Request(report with { Rows = other.Rows }, receipt, work.Caller.Name);
            if (await work.RunAction<FieldSample, EnterReport, EnterReport.Request>(sample, entered) is { } refusal)
                return Refusal.Of(refusal.Code, $"样品 {sample.Bottle}：{string.Concat(refusal.Fields?.Values.SelectMany(each => each) ?? [refusal.Message])}");
        }
        return await enter.Execute(entity, new(report, receipt, work.Caller.Name), work);
    }

    // Null stands for no report.
    private static bool HasReport(FieldSample sample, string? number) => (sample.Reports is [.., var last] ? last.Number : null) == number;
}
