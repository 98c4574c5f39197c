namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>出具检测结果: it then shows at the verdict that led to the sample.</summary>
internal sealed class EnterResult(Custody custody) : ActOn<Sample, SampleLife.Request>
{
    public override async Task<Refusal?> Do(Sample entity, SampleLife.Request ask, Work work)
    {
        if (ask.ResultValue is not (>= 0) || Typed.Optional(ask.ResultUnit) is not { } unit)
            return Refusal.OfField("result-missing", "resultValue", "请填写检测结果和单位。");
        if (Typed.Optional(ask.ReportNo) is not { } report)
            return Refusal.OfField("report-missing", "reportNo", "请填写检测报告编号。");
        (entity.ResultValue, entity.ResultUnit, entity.ReportNo) = (ask.ResultValue, unit, report);
        return await custody.Pass(entity, ask, work);
    }
}
