using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Answers one stored forecast of the former model with its values by factor.</summary>
internal static class ReadForecast
{
    internal sealed record Factor(SiteFactor Of, ForecastCurve Curve);

    /// <param name="Stations">The number of sites whose mean is forecast.</param>
    internal sealed record File(ListForecasts.Row Forecast, int Stations, IReadOnlyList<Factor> Factors);

    public static Outcome<File> Handle([ById<AmbientDb>] Forecast forecast, ISites sites)
    {
        var factors =
            from curve in forecast.Curves
            join factor in sites.FactorsOf(forecast.Kind) on curve.Code equals factor.Code
            select new Factor(factor, curve);
        return new File(ListForecasts.Definition.ApplyView(forecast), forecast.SiteIds.Count, [.. factors]);
    }
}
