using Qingjian.Matters.Contract;
using MeasuredValue = Qingjian.Matters.Contract.MeasuredValue;

namespace Qingjian.Staff.Equipment;

/// <summary>Checks measured values against calibrations: the values of a record for the record's page, and those of a device for the device's page.</summary>
internal sealed class UnfitValues(StaffDb db) : IInstruments
{
    // Records have no index of their instruments, so their text is searched: this many days back, and only where the calibration has a gap.
    private const int DaysBack = 365;

    public static void Map(RouteGroupBuilder equipment) =>
        equipment.MapGet("/{id}/unfit-values", ListForDevice).Requires(Permission.ReadClues).WithSummary("这台装备测得的不能作为依据的数值");

    public async Task<IReadOnlyList<UnfitValue>> FindUnfit(IReadOnlyList<MeasuredValue> values, CancellationToken ct)
    {
        if (values.Count == 0)
            return [];
        // A county's record may name a device that the city lent.
        var instrumentText = DeviceNumber.Normalise(string.Join(' ', values.Select(value => value.Instrument).Distinct()));
        var namedDevices = await db.Set<Device>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(d => d.NeedsCalibration && instrumentText.Contains(d.Number))
            .ToListAsync(ct);
        return FindUnfitValues(values, namedDevices, db.Caller);
    }

    private static async Task<Outcome<List<UnfitValue>>> ListForDevice(string id, StaffDb db, IMeasuredValues measured, CancellationToken ct)
    {
        if (await ReadDevice.Find(db, id, ct) is not { } device)
            return Refusal.NotFound;
        var today = db.Today;
        var uncalibratedDays = Enumerable.Range(-DaysBack, DaysBack + 1).Select(today.AddDays).Where(day => device.CheckCalibratedOn(day) is not null).ToList();
        // A visit may last beyond midnight.
        var values = uncalibratedDays.Count == 0 ? [] : await measured.ListBetween(uncalibratedDays[0].AddDays(-1), uncalibratedDays[^1], ct);
        return FindUnfitValues(values, [device], db.Caller);
    }

    private static List<UnfitValue> FindUnfitValues(IReadOnlyList<MeasuredValue> values, List<Device> devices, Caller caller) =>
        [
            .. from value in values
            from device in devices
            where device.IsNamedIn(value.Instrument, value.Division)
            let why = device.CheckCalibratedOn(BeijingTime.DayOf(value.At))
            where why is not null
            select new UnfitValue(
                value,
                device.Number,
                why,
                device.Division.StartsWith(caller.Division, StringComparison.Ordinal) ? device.DescribeForInbox().Path : null
            ),
        ];
}
