namespace Qingjian.Cases.Discretion;

/// <summary>The greatest day of waste water, or hour of flue gas. Hours that are missing or marked add nothing, so it errs in favour of the party.</summary>
/// <param name="Day">Beijing day.</param>
/// <param name="Hours">That were added up.</param>
/// <param name="Volume">m³.</param>
internal sealed record GreatestFlow(DateOnly Day, int Hours, decimal Volume)
{
    /// <summary>HJ 212 code of the flow: L/s of water, m³/s of gas.</summary>
    public static string CodeOf(bool water) => water ? "w00000" : "a00000";

    /// <summary>Null where no hour has a normal flow.</summary>
    public static GreatestFlow? Of(IEnumerable<Reading> hours, bool water) =>
        hours
            .Select(hour => (hour.Time, Volume: VolumeOf(hour.Find(CodeOf(water)), water)))
            .Where(hour => hour.Volume is not null)
            .DistinctBy(hour => hour.Time)
            .GroupBy(hour => water ? BeijingTime.StartOf(BeijingTime.DayOf(hour.Time)) : hour.Time)
            .Select(same => new GreatestFlow(BeijingTime.DayOf(same.Key), same.Count(), same.Sum(hour => hour.Volume.GetValueOrDefault())))
            .MaxBy(each => each.Volume);

    private static decimal? VolumeOf(FactorReading? flow, bool water) =>
        flow is { Flag: 'N', Suspect: false } ? flow.Total ?? flow.Value * (water ? 3.6m : 3600m) : null;
}
