using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Standards;

/// <summary>Which hours of an air station are suspect, as <c>law/station-review</c> says.</summary>
/// <param name="BridgedHours">The number of missing hours that do not end a run of one constant value.</param>
/// <param name="SensorWords">Words in a method that indicate a micro station, unless the method also contains one of <paramref name="ReferenceWords"/>.</param>
internal sealed record StationReview(
    StationReview.Tolerance Inversion,
    int BridgedHours,
    StationReview.Neighbourhood Neighbours,
    IReadOnlyList<StationReview.Pollutant> Pollutants,
    IReadOnlyList<string> SensorWords,
    IReadOnlyList<string> ReferenceWords
)
{
    internal sealed record Tolerance(decimal Percent, decimal Absolute);

    internal sealed record Neighbourhood(int WithinKilometres, int NearestStations, int LeastStations, decimal TimesApart);

    /// <param name="DetectionFloor">Up to this value a working instrument may give a constant reading, though a particle instrument not for days.</param>
    /// <param name="LeastDifference">The minimum difference between two stations' daily values for them to count as far apart.</param>
    internal sealed record Pollutant(string Code, int ConstantHours, decimal DetectionFloor, decimal LeastDifference);

    /// <summary>The number of days before and after a day that can reveal one of its hours to be part of a constant run.</summary>
    public int ReachInDays() => (Pollutants.Max(each => each.ConstantHours) + BridgedHours + 23) / 24;

    public bool IsInverted(decimal fine, decimal pm10) => fine - pm10 > Math.Max(Inversion.Absolute, pm10 * Inversion.Percent / 100);

    /// <summary>Whether the value is far above or far below most neighbours, so that one faulty neighbour does not make a working station suspect.</summary>
    public bool IsOutlying(Pollutant rule, decimal stationValue, IReadOnlyList<decimal> others)
    {
        return others.Count >= Neighbours.LeastStations
            && 2 * Math.Max(others.Count(other => IsFarAbove(stationValue, other)), others.Count(other => IsFarAbove(other, stationValue))) > others.Count;

        bool IsFarAbove(decimal high, decimal low) => high > low * Neighbours.TimesApart && high - low > rule.LeastDifference;
    }
}

internal sealed class StationReviewLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<StationReview> table = new(storage.Value, "station-review");

    public StationReview On(DateOnly day) => table.On(day).Body;
}
