namespace Qingjian.Cases.Discretion;

/// <summary>The highest daily volume of waste water, or hourly volume of flue gas. Hours that are missing or flagged add nothing, so any error favours the
/// party.</summary>
/// <param name="Day">Beijing day.</param>
/// <param name="Hours">The number of hours that were added up.</param>
/// <param name="Volume">In m³; for gas, dry at standard conditions.</param>
internal sealed record GreatestFlow(DateOnly Day, int Hours, decimal Volume)
{
    /// <summary>HJ 212 code of the flow: L/s of water, m³/s of gas.</summary>
    public static string CodeOf(bool water) => water ? "w00000" : "a00000";

    /// <summary>Null where no hour has a normal flow.</summary>
    /// <param name="hours">Of one outlet.</param>
    /// <param name="dryStandard">Converts the volume of an hour of gas; null for water.</param>
    public static GreatestFlow? Of(IEnumerable<Reading> hours, Func<Reading, decimal, decimal?>? dryStandard) =>
        hours
            .Select(hour => (hour.Time, Volume: VolumeOf(hour, dryStandard)))
            .Where(hour => hour.Volume is not null)
            .DistinctBy(hour => hour.Time)
            .GroupBy(hour => dryStandard is null ? BeijingTime.StartOf(BeijingTime.DayOf(hour.Time)) : hour.Time)
            .Select(same => new GreatestFlow(BeijingTime.DayOf(same.Key), same.Count(), same.Sum(hour => hour.Volume.GetValueOrDefault())))
            .MaxBy(each => each.Volume);

    private static decimal? VolumeOf(Reading hour, Func<Reading, decimal, decimal?>? dryStandard)
    {
        if (hour.Find(CodeOf(water: dryStandard is null)) is not { Flag: 'N', Suspect: false } flow)
            return null;
        if (dryStandard is null)
            return flow.Total ?? flow.Value * 3.6m;
        return (flow.Total ?? flow.Value * 3600m) is { } sentVolume ? dryStandard(hour, sentVolume) : null;
    }
}
