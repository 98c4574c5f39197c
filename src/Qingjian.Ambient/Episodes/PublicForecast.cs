using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts;
using Qingjian.Platform.Law;

namespace Qingjian.Ambient.Episodes;

/// <summary>What anybody may know: the warnings that are approved and not over, and the latest forecasts. No re-forecast, no person, no enterprise.</summary>
internal static class PublicForecast
{
    internal sealed record Warning(string AreaName, ControlLevel Level, DateTimeOffset FromAt, DateTimeOffset UntilAt, string Advice);

    /// <param name="Day">Its first day.</param>
    internal sealed record Place(string Name, SiteKind Kind, ForecastScale Scale, DateOnly Day, IReadOnlyList<ForecastDay> Days);

    /// <param name="Places">What the statistical model says.</param>
    internal sealed record Outlook(IReadOnlyList<Warning> Warnings, IReadOnlyList<Place> Places, IReadOnlyList<OfficialOutlook.Area> Official);

    public static async Task<Ok<Outlook>> Handle(IServiceScopeFactory scopes, LawTable<WarningLevels> law, CancellationToken stop)
    {
        await using var scope = scopes.AsHouse();
        var db = scope.ServiceProvider.GetRequiredService<AmbientDb>();
        var now = db.Now;
        var (today, yesterday) = (BeijingTime.DayOf(now), BeijingTime.DayOf(now).AddDays(-1));
        var running = await db
            .Episodes.Where(each => each.State == EpisodeState.Running && each.UntilAt > now)
            .OrderBy(each => each.Division)
            .Select(each => new Warning(each.AreaName, each.Level, each.FromAt, each.UntilAt, ""))
            .ToListAsync(stop);
        var forecasts = await db
            .Forecasts.Where(each => each.Day >= yesterday && each.Given && !each.Reforecast)
            .OrderBy(each => each.Division)
            .ThenByDescending(each => each.Day)
            .ThenBy(each => each.Name)
            .Select(each => new { each.SubjectId, Place = new Place(each.Name, each.Kind, each.Scale, each.Day, each.Days) })
            .ToListAsync(stop);
        var official = await scope.ServiceProvider.GetRequiredService<OfficialOutlook>().Now(stop);
        var steps = law.On(today).Body.Levels;
        return TypedResults.Ok(
            new Outlook(
                running.ConvertAll(warning => warning with { Advice = steps.FirstOrDefault(step => step.Level == warning.Level)?.Say ?? "" }),
                [
                    .. forecasts
                        .DistinctBy(each => each.SubjectId)
                        .Select(each => each.Place with { Days = [.. each.Place.Days.Where(day => day.Day >= today)] })
                        .OrderByDescending(place => place.Scale),
                ],
                official.ConvertAll(area => area with { Level = null })
            )
        );
    }
}
