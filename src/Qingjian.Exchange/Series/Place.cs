using Qingjian.Ambient.Contract;

namespace Qingjian.Exchange.Series;

/// <summary>What one value of a series stands for.</summary>
internal enum Cadence
{
    [Label("分钟值")]
    Minute,

    [Label("小时值")]
    Hour,

    [Label("日值")]
    Day,

    [Label("手工采样")]
    Sample,
}

/// <param name="Unit">As people read it.</param>
internal sealed record PlaceFactor(string Code, string Name, string Unit);

/// <summary>Where something is measured.</summary>
internal abstract record Place(string Id, string Code, string Name, string Division, double? Longitude, double? Latitude, IReadOnlyList<PlaceFactor> Factors)
{
    public abstract IReadOnlyList<Cadence> Cadences { get; }
}

/// <summary>An outlet with the loggers that report or used to report for it.</summary>
internal sealed record OutletPlace(SourceOutlet Outlet, IReadOnlyList<Station> Loggers, IReadOnlyList<PlaceFactor> Factors)
    : Place(Outlet.Id, Outlet.Code, $"{Outlet.EnterpriseName} {Outlet.Code} {Outlet.Name}", Outlet.Division, Outlet.Longitude, Outlet.Latitude, Factors)
{
    public override IReadOnlyList<Cadence> Cadences => [Cadence.Minute, Cadence.Hour, Cadence.Day];

    /// <summary>The stretch from the first to the last day on which a logger reports for this outlet.</summary>
    public Stretch DaysOf(Station logger) =>
        logger
            .Bindings.Where(binding => binding.OutletId == Id)
            .Select(binding => Stretch.OfDays(binding.From, binding.Until))
            .Aggregate((a, b) => a.SpanWith(b));
}

/// <summary>A site of environmental quality.</summary>
internal sealed record SitePlace(AmbientSite Site, IReadOnlyList<PlaceFactor> Factors)
    : Place(Site.Id, Site.Code, Site.Name, Site.Division, Site.Longitude, Site.Latitude, Factors)
{
    public override IReadOnlyList<Cadence> Cadences => [Cadence.Hour, Cadence.Sample];
}
