using Qingjian.Matters.Contract;

namespace Qingjian.Staff.Equipment;

internal sealed class InstrumentRegister(StaffDb db) : IInstrumentRegister
{
    public async Task<IReadOnlyList<RegisteredInstrument>> ListInstruments(string organisationId, DateOnly day, CancellationToken ct) =>
        [
            .. from device in await db.Set<Device>().AsNoTracking().Where(d => d.OrganisationId == organisationId).OrderBy(d => d.Number).ToListAsync(ct)
            let since = BeijingTime.DayOf(device.Since)
            where !device.IsGone() || since >= day
            let validCalibration = device.Calibrations.Where(each => each.WithdrawnFor is null && each.On <= day && each.Until >= day).MaxBy(each => each.Until)
            select new RegisteredInstrument(
                device.Id,
                device.Number,
                device.KindCode,
                device.KindName,
                device.ModelName,
                validCalibration?.Certificate,
                validCalibration?.Until,
                device.CheckCalibratedOn(day) ?? (device.State == EquipmentState.Repairing && since < day ? "正在送修送检" : null)
            ),
        ];
}
