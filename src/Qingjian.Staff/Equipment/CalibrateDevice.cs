using Qingjian.Staff.Library;

namespace Qingjian.Staff.Equipment;

/// <summary>登记检定: a certificate, the latest or an earlier one.</summary>
internal sealed class CalibrateDevice(GuideFiles guideFiles) : EntityAction<Device, CalibrateDevice.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("证书编号", MaxLength = 60)] string Certificate,
        [FormField("检定机构", Picker = Picker.Body, MaxLength = 100)] string Body,
        [FormField("检定日期")] DateOnly On,
        [FormField("有效期至", Hint = "证书上的最后一天，当天仍然有效。")] DateOnly Until,
        [FormField("证书扫描件", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(Device entity, Request request, UnitOfWork work)
    {
        var certificate = UserInput.ToHalfWidth(request.Certificate);
        if (DeviceCalibration.CheckDates(request.On, request.Until, work.Today) is { } fault)
            return fault;
        if (entity.Calibrations.Exists(each => each.WithdrawnFor is null && each.Certificate == certificate))
            return Refusal.OfField("calibration-known", "certificate", "该证书已经登记。如登记有误，请先撤销原记录。");
        if (!(await guideFiles.ResolveFiles(request.FileIds, [], "fileIds", work.Cancellation)).Try(out var files, out var why))
            return why;
        var calibration = new DeviceCalibration(request.On, request.Until, certificate, UserInput.Line(request.Body), files, WithdrawnFor: null);
        entity.NeedsCalibration = true;
        entity.SetCalibrations([.. entity.Calibrations, calibration]);
        work.AddHistory($"登记检定证书{certificate}，有效期至{BeijingTime.InChinese(request.Until)}").AddEvidenceDetail(calibration);
        return null;
    }
}
