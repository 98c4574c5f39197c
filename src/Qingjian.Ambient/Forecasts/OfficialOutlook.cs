namespace Qingjian.Ambient.Forecasts;

/// <summary>The official forecasts that are in force, for pages, the screen, reminders and proposals alike.</summary>
internal sealed class OfficialOutlook(AmbientDb db, Grading grading)
{
    internal sealed record DayView(string Id, DateOnly Day, string Issuer, DateTimeOffset IssuedAt, bool Revised, ForecastWording Said);

    /// <param name="Level">The warning level whose criteria the forecasts meet. The public sees only approved warnings.</param>
    internal sealed record Area(string Division, string Name, ControlLevel? Level, IReadOnlyList<DayView> Days);

    public static string InWords(IEnumerable<OfficialForecast> days) =>
        string.Join(
            '；',
            days.GroupBy(each => each.Issuer)
                .Select(same => $"{same.Key}预报" + string.Join('；', same.Select(each => $"{each.Day.Month}月{each.Day.Day}日{each.Wordings[^1].InWords()}")))
        );

    /// <summary>Loads the forecasts in force, grouped by area, one per day in date order.</summary>
    public async Task<ILookup<string, OfficialForecast>> LoadInForce(DateOnly first, DateTimeOffset at, CancellationToken ct) =>
        (await db.OfficialForecasts.AsNoTracking().Where(each => each.Day >= first).ToListAsync(ct))
            .GroupBy(each => (each.Division, each.Day))
            .OrderBy(same => same.Key)
            .Select(same => OfficialForecast.FindInForce(same, at))
            .OfType<OfficialForecast>()
            .ToLookup(each => each.Division);

    /// <summary>Loads the forecasts from today on, with the widest area first.</summary>
    public async Task<List<Area>> LoadCurrent(CancellationToken ct)
    {
        var today = db.Today;
        return
        [
            .. (await LoadInForce(today, db.Now, ct)).Select(days => new Area(
                days.Key,
                days.First().AreaName,
                grading.FindWarningLevel(days, today),
                [.. days.Select(ToDayView)]
            )),
        ];

        static DayView ToDayView(OfficialForecast one) => new(one.Id, one.Day, one.Issuer, one.IssuedAt, one.Wordings.Count > 1, one.Wordings[^1]);
    }
}
