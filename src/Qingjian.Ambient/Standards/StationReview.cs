using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Standards;

/// <summary>Which hours of an air station are suspect, as <c>law/station-review</c> says.</summary>
/// <param name="BridgedHours">Missing hours that do not end a stretch of one value.</param>
/// <param name="SensorWords">In a method they mean a micro station, unless one of <paramref name="ReferenceWords"/> stands there too.</param>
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

    /// <param name="DetectionFloor">Up to this value a sound instrument may stand still, though one for particles not for days.</param>
    /// <param name="LeastDifference">Between the days of two stations that are far apart.</param>
    internal sealed record Pollutant(string Code, int ConstantHours, decimal DetectionFloor, decimal LeastDifference);

    /// <summary>Days before and after a day that can show one of its hours to be part of a constant stretch.</summary>
    public int Reach() => (Pollutants.Max(each => each.ConstantHours) + BridgedHours + 23) / 24;

    public bool IsInverted(decimal fine, decimal all) => fine - all > Math.Max(Inversion.Absolute, all * Inversion.Percent / 100);

    /// <summary>Far above most neighbours or far below most, so that one faulty neighbour does not make a sound station suspect.</summary>
    public bool IsOutlying(Pollutant rule, decimal own, IReadOnlyList<decimal> others)
    {
        return others.Count >= Neighbours.LeastStations
            && 2 * Math.Max(others.Count(other => Far(own, other)), others.Count(other => Far(other, own))) > others.Count;

        bool Far(decimal high, decimal low) => high > low * Neighbours.TimesApart && high - low > rule.LeastDifference;
    }
}

internal sealed class StationReviewLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<StationReview> table = new(storage.Value, "station-review");

    public StationReview On(DateOnly day) => table.On(day).Body;
}
