using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts.Method;

namespace Qingjian.Ambient.Forecasts;

/// <summary>One forecast with its curves, and beside them what was measured before and since.</summary>
internal static class ReadForecast
{
    private const int DaysBefore = 2;

    /// <param name="Came">Hours from <see cref="File.CameFrom"/> to the end of the forecast.</param>
    /// <param name="CameDays">Of the days that are over, the value that <see cref="ForecastCurve.Days"/> is about.</param>
    /// <param name="Scores">By day of the forecast.</param>
    internal sealed record Factor(
        SiteFactor Of,
        ForecastCurve Curve,
        IReadOnlyList<double?> Came,
        IReadOnlyList<double?> CameDays,
        IReadOnlyList<ForecastScore?> Scores
    );

    /// <param name="Stations">Of how many sites it is the mean.</param>
    internal sealed record File(
        ListForecasts.Row Forecast,
        int Stations,
        int BandPercent,
        DateTimeOffset From,
        DateTimeOffset CameFrom,
        IReadOnlyList<Factor> Factors
    );

    private static readonly Func<Forecast, ListForecasts.Row> View = ListForecasts.View.Compile();

    public static async Task<Results<Ok<File>, ProblemHttpResult>> Handle(string id, AmbientDb db, ISites sites, CancellationToken stop)
    {
        if (await db.Forecasts.AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, stop) is not { } forecast)
            return Problems.NotFound();
        var (first, today) = (forecast.Day.AddDays(-DaysBefore), db.Today);
        var table = await new SiteHours(sites, first, forecast.Day.AddDays(Forecaster.Days)).Of(forecast.SiteIds, stop);
        var tallies = forecast
            .Checks.SelectMany(check => check.Tallies.Select(tally => (check.Lead, tally)))
            .ToLookup(each => (each.tally.Code, each.Lead), each => each.tally);
        var factors =
            from curve in forecast.Curves
            join factor in sites.FactorsOf(forecast.Kind) on curve.Code equals factor.Code
            select new Factor(
                factor,
                curve,
                [.. table.Days(curve.Code, first, DaysBefore + Forecaster.Days).Select(Gapped.Shown)],
                [.. forecast.Days.Select(day => day.Day < today ? Gapped.Shown(Forecaster.OfDay(curve.Code, table.Days(curve.Code, day.Day, 1))) : null)],
                [.. Enumerable.Range(1, Forecaster.Days).Select(lead => ForecastScore.Of([.. tallies[(curve.Code, lead)]]))]
            );
        return TypedResults.Ok(
            new File(
                View(forecast),
                forecast.SiteIds.Count,
                Forecaster.BandPercent,
                BeijingTime.StartOf(forecast.Day),
                BeijingTime.StartOf(first),
                [.. factors]
            )
        );
    }
}
