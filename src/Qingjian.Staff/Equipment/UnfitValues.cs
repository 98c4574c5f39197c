using Qingjian.Matters.Contract;
using MeasuredValue = Qingjian.Matters.Contract.MeasuredValue;

namespace Qingjian.Staff.Equipment;

/// <summary>Checks measured values against calibrations: the values of a record for the record's page, and those of a device for the device's page.</summary>
internal sealed class UnfitValues(StaffDb db) : IInstruments
{
    // Records have no index of their instruments, so their text is searched: this many days back, and only where the calibration has a gap.
    private const int DaysBack = 365;

    public static void Map(RouteGroupBuilder equipment) =>
        equipment.MapGet("/{id}/unfit-values", OfDevice).Requires(Permission.ReadClues).WithSummary("这台装备测得的不能作为依据的数值");

    public async Task<IReadOnlyList<UnfitValue>> Unfit(IReadOnlyList<MeasuredValue> values, CancellationToken ct)
    {
        if (values.Count == 0)
            return [];
        // A county's record may name a device that the city lent.
        var said = DeviceNumber.Of(string.Join(' ', values.Select(value => value.Instrument).Distinct()));
        var named = await db.Set<Device>().IgnoreQueryFilters().AsNoTracking().Where(d => d.NeedsCalibration && said.Contains(d.Number)).ToListAsync(ct);
        return Among(values, named, db.Caller);
    }

    private static async Task<Outcome<List<UnfitValue>>> OfDevice(
        string id,
        StaffDb db,
        IMeasuredValues measured,
        CancellationToken ct
    )
    {
        if (await ReadDevice.Find(db, id, ct) is not { } device)
            return Refusal.NotFound;
        var today = db.Today;
        var holes = Enumerable.Range(-DaysBack, DaysBack + 1).Select(today.AddDays).Where(day => device.UnfitOn(day) is not null).ToList();
        // A visit may last beyond midnight.
        var values = holes.Count == 0 ? [] : await measured.Between(holes[0].AddDays(-1), holes[^1], ct);
        return Among(values, [device], db.Caller);
    }

    private static List<UnfitValue> Among(IReadOnlyList<MeasuredValue> values, List<Device> devices, Caller caller) =>
        [
            .. from value in values
            from device in devices
            where device.IsNamedIn(value.Instrument, value.Division)
            let why = device.UnfitOn(BeijingTime.DayOf(value.At))
            where why is not null
            select new UnfitValue(
                value,
                device.Number,
                why,
                device.Division.StartsWith(caller.Division, StringComparison.Ordinal) ? device.DescribeForInbox().Path : null
            ),
        ];
}
