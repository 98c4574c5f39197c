using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Tracing;

/// <summary>The versions of <c>law/tracing</c>. The Beijing day of the data chooses one.</summary>
internal sealed class TracingLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<TracingRules> table = new(storage.Value, "tracing");

    public LawVersion<TracingRules> At(DateTimeOffset at) => table.On(BeijingTime.DayOf(at));
}

/// <summary>Thresholds and weights of a tracing.</summary>
/// <param name="FullTimes">An outfall at this multiple of its usual value gets all the points for its rise.</param>
/// <param name="SpeedSpread">The factor by which wind and water may have been faster or slower than the known speed.</param>
internal sealed record TracingRules(
    RiseRule SiteRise,
    RiseRule OutfallRise,
    double FullTimes,
    TracingRules.Watch Watching,
    TracingRules.Region Regional,
    TracingRules.Carrier ByAir,
    TracingRules.Carrier ByWater,
    double SpeedSpread,
    TracingRules.Winds Wind,
    int ComplaintHours,
    double ComplaintMetres,
    TracingRules.Points Scoring,
    IReadOnlyList<TracingRules.Factor> Traced,
    TracingRules.Spots HotSpots
)
{
    /// <param name="JoinsHours">Values more than this many hours apart are not consecutive.</param>
    internal sealed record Watch(int WatchedHours, int LeastValues, int JoinsHours, int LongestHours);

    /// <param name="OwnTimes">A site that rose this many times more than the others has a local cause.</param>
    internal sealed record Region(double Kilometres, int LeastOthers, double TimesUsual, double RisenShare, double OwnTimes);

    /// <param name="UsualSpeed">Metres a second, where none is known.</param>
    /// <param name="AroundHours">The number of hours before and after the rise over which curves are compared.</param>
    /// <param name="SourceKinds">Kinds of source that count without a registered outlet.</param>
    internal sealed record Carrier(double Kilometres, double UsualSpeed, int LongestLagHours, int AroundHours, IReadOnlyList<string> SourceKinds);

    /// <param name="UndirectedShare">The weight of an hour that is calm or has no wind data, relative to an upwind hour.</param>
    internal sealed record Winds(double CalmBelow, double HalfSector, double CalmKilometres, double UndirectedShare);

    internal sealed record Points(
        int OnTheWay,
        int Nearness,
        int RoseBefore,
        int SameShape,
        int TreatmentOff,
        int ComplainedOf,
        int Unmonitored,
        int StoodStill,
        int StrongFrom,
        int PossibleFrom
    );

    /// <summary>A site factor, and the outfall factors that can cause it to rise.</summary>
    internal sealed record Factor(string Code, double LeastRise, IReadOnlyList<Cause> CausedBy);

    /// <param name="LeastRise">In mg/m³ or mg/L.</param>
    internal sealed record Cause(string Code, string Name, double LeastRise);

    /// <param name="WindKilometres">The maximum distance of the station that supplies the wind for a track.</param>
    internal sealed record Spots(double Spreads, double JoinsMetres, int LeastValues, double Kilometres, double WindKilometres);

    public Carrier CarrierOf(Medium medium) => medium is Medium.Air ? ByAir : ByWater;

    public Factor? FactorOf(string code) => Traced.FirstOrDefault(factor => factor.Code == code);
}

/// <summary>The rule that decides when a curve has risen above its own past.</summary>
internal sealed record RiseRule(int PastHours, int LeastPast, double Spreads, double TimesUsual)
{
    /// <summary>Finds the usual level before the given time; null if too little was measured.</summary>
    public Usual? FindUsualBefore(IEnumerable<TracePoint> curve, DateTimeOffset at) =>
        curve.Within(at.AddHours(-PastHours), at) is var past && past.Count >= LeastPast ? Usual.Of(past.Select(point => point.Value)) : null;

    /// <summary>A value above this threshold is clear of the noise, a multiple of the usual level, and large enough to matter.</summary>
    public double Threshold(Usual usual, double minRise) => Math.Max(usual.ThresholdAt(Spreads), Math.Max(usual.Median * TimesUsual, usual.Median + minRise));
}
