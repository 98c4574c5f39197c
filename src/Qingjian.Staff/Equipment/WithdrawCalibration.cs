namespace Qingjian.Staff.Equipment;

/// <summary>Withdraws a calibration that was entered wrongly. It no longer counts but remains readable.</summary>
internal sealed class WithdrawCalibration : EntityAction<Device, WithdrawCalibration.Request>
{
    internal sealed record Request(long Version, [FormField("证书编号", MaxLength = 60)] string Certificate, [FormField("理由", MaxLength = 500)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<bool> IsOffered(Device entity, UnitOfWork work) => Task.FromResult(entity.CalibratedUntil is not null);

    public override Task<Refusal?> Execute(Device entity, Request request, UnitOfWork work)
    {
        if (entity.Calibrations.Find(each => each.WithdrawnFor is null && each.Certificate == UserInput.ToHalfWidth(request.Certificate)) is not { } mistaken)
            return Task.FromResult<Refusal?>(Refusal.OfField("calibration-unknown", "certificate", "该装备没有该编号的检定记录，请核对。"));
        entity.SetCalibrations(entity.Calibrations.ConvertAll(each => each == mistaken ? each with { WithdrawnFor = UserInput.Text(request.Reason) } : each));
        work.AddHistory($"撤销检定记录{mistaken.Certificate}");
        return Task.FromResult<Refusal?>(null);
    }
}
