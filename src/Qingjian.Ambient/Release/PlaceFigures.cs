using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Release;

/// <summary>One factor at one place over some days, as measured by each department.</summary>
/// <param name="Key">The place's first site and the factor.</param>
/// <param name="Figures">The bureau's figure comes first.</param>
/// <param name="Spread">The highest figure minus the lowest.</param>
/// <param name="Allowed">The spread that needs no explanation; null where only one department measures.</param>
internal sealed record PlaceFigures(
    string Key,
    string Place,
    SiteKind Kind,
    string Factor,
    string Unit,
    IReadOnlyList<PlaceFigures.Figure> Figures,
    decimal Spread,
    decimal? Allowed
)
{
    /// <param name="Values">The number of values averaged, from <paramref name="First"/> to <paramref name="Last"/>.</param>
    /// <param name="Metres">The distance from the first site of the place.</param>
    internal sealed record Figure(
        string SiteId,
        string Site,
        string Department,
        string Method,
        SitePeriod Period,
        int Values,
        DateTimeOffset First,
        DateTimeOffset Last,
        int Metres,
        decimal Mean
    );

    public bool Differs() => Spread > Allowed;

    /// <summary>Identifies the figures that an explanation refers to. The explanation becomes outdated once any figure changes.</summary>
    public string Fingerprint() => string.Join(';', Figures.Select(figure => FormattableString.Invariant($"{figure.SiteId}={figure.Mean}")));
}
