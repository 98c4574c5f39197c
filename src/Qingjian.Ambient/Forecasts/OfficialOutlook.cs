namespace Qingjian.Ambient.Forecasts;

/// <summary>The official forecasts that are in force, for pages, the screen, reminders and proposals alike.</summary>
internal sealed class OfficialOutlook(AmbientDb db, Grading grading)
{
    /// <param name="Model">What the statistical model last said of that day, as a hint.</param>
    internal sealed record OfDay(string Id, DateOnly Day, string Issuer, DateTimeOffset IssuedAt, bool Revised, ForecastWording Said, ForecastState? Model);

    /// <param name="Level">The warning whose criteria it meets. The public is told only of approved warnings.</param>
    internal sealed record Area(string Division, string Name, ControlLevel? Level, IReadOnlyList<OfDay> Days);

    public static string InWords(IEnumerable<OfficialForecast> days) =>
        string.Join(
            '；',
            days.GroupBy(each => each.Issuer)
                .Select(same => $"{same.Key}预报" + string.Join('；', same.Select(each => $"{each.Day.Month}月{each.Day.Day}日{each.Wordings[^1].InWords()}")))
        );

    /// <summary>By area, one for each day in their order.</summary>
    public async Task<ILookup<string, OfficialForecast>> From(DateOnly first, DateTimeOffset at, CancellationToken stop) =>
        (await db.OfficialForecasts.AsNoTracking().Where(each => each.Day >= first).ToListAsync(stop))
            .GroupBy(each => (each.Division, each.Day))
            .OrderBy(same => same.Key)
            .Select(same => OfficialForecast.InForce(same, at))
            .OfType<OfficialForecast>()
            .ToLookup(each => each.Division);

    /// <summary>Whether the model is only a hint for an area. The last day of an old forecast does not silence it.</summary>
    public bool Decides(IEnumerable<OfficialForecast> days, DateOnly today) => days.Any(each => each.Day > today) || grading.Level(days, today) is not null;

    /// <summary>From today on, the widest area first.</summary>
    public async Task<List<Area>> Now(CancellationToken stop)
    {
        var (today, yesterday) = (db.Today, db.Today.AddDays(-1));
        var models = await db
            .Forecasts.Where(each => each.Day >= yesterday && each.Given && !each.Reforecast && each.Scale != ForecastScale.Site)
            .OrderByDescending(each => each.Day)
            .Select(each => new { each.SubjectId, each.Days })
            .ToListAsync(stop);
        var hints = models
            .SelectMany(model => model.Days.Select(day => (model.SubjectId, day)))
            .ToLookup(each => (each.SubjectId, each.day.Day), each => each.day.Likely);
        return
        [
            .. (await From(today, db.Now, stop)).Select(days => new Area(days.Key, days.First().AreaName, grading.Level(days, today), [.. days.Select(Shown)])),
        ];

        OfDay Shown(OfficialForecast one) =>
            new(one.Id, one.Day, one.Issuer, one.IssuedAt, one.Wordings.Count > 1, one.Wordings[^1], hints[(one.Division, one.Day)].FirstOrDefault());
    }
}
