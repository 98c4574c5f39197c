using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>What is to be traced: a factor of a site in some whole hours.</summary>
/// <param name="Until">Exclusive.</param>
/// <param name="Speed">The river's flow speed in metres a second, if known.</param>
internal sealed record TraceQuestion(AmbientSite Site, SiteFactor Factor, DateTimeOffset From, DateTimeOffset Until, double? Speed = null)
{
    public Medium Medium => Site.Kind is SiteKind.Air ? Medium.Air : Medium.Water;
    public Coordinates Place => new(Site.Longitude, Site.Latitude);

    /// <summary>The factors of a site that can be traced: only those of air and water, and none that forms in transit, such as ozone.</summary>
    public static List<SiteFactor> FactorsOf(AmbientSite site, ISites sites, TracingRules rules) =>
        site.Kind is SiteKind.Air or SiteKind.Water ? [.. sites.FactorsOf(site.Kind).Where(factor => rules.FactorOf(factor.Code) is not null)] : [];
}
