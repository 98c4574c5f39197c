using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Scores the official forecasts of one area against the measured days.</summary>
internal sealed class CompareForecasts(
    AmbientDb db,
    QualityAreas areas,
    SiteDays siteDays,
    AirEvaluation air,
    AreaAir areaAir,
    LawTable<ForecastRules> rules,
    Grading grading
)
{
    private const int MaxDays = 366;
    private const int EarliestYear = 2000;

    /// <summary>One forecast of one day. What cannot be compared is null.</summary>
    /// <param name="Lead">Days ahead; 0 for the same day.</param>
    /// <param name="Path">The forecast's page.</param>
    /// <param name="Heavy">Whether heavy pollution was forecast.</param>
    internal sealed record ForecastResult(int Lead, string Path, string Text, bool Heavy, bool? RangeHit, bool? GradeHit, bool? PrimaryHit);

    /// <summary>A day with a measured index.</summary>
    internal sealed record ComparedDay(DateOnly Day, AirVerdict Came, bool Heavy, IReadOnlyList<ForecastResult> Forecasts);

    internal sealed record Accuracy(int Hits, int Days);

    /// <param name="Unforecast">The number of heavily polluted days that have no forecast of this maker and lead.</param>
    internal sealed record Score(int Lead, HeavyDays Heavy, int Unforecast, Accuracy Range, Accuracy Grade, Accuracy Primary);

    /// <param name="Late">Official forecasts and revisions that were stored too late to count.</param>
    internal sealed record Answer(string Name, ForecastRules Rules, int Late, IReadOnlyList<Score> Scores, IReadOnlyList<ComparedDay> Days);

    /// <param name="from">The first day to compare; defaults to a month before the last day.</param>
    public static Task<Outcome<Answer>> Handle(string? division, DateOnly? from, DateOnly? to, CompareForecasts compare, CancellationToken ct) =>
        compare.Compare(division, from, to, ct);

    private async Task<Outcome<Answer>> Compare(string? division, DateOnly? from, DateOnly? to, CancellationToken ct)
    {
        var last = to < db.Today ? to.Value : db.Today.AddDays(-1);
        if (last.Year < EarliestYear || from > to || from > db.Today || last.DayNumber - from?.DayNumber >= MaxDays)
            return Refusal.OfField("forecast-days", "from", $"请选择过去的日期范围，一次最多{MaxDays}天。");
        if (!(await areas.ResolveArea(division, ct)).Try(out var area, out var why))
            return why;
        var first = from ?? last.AddMonths(-1);
        var officialForecasts = await db
            .OfficialForecasts.AsNoTracking()
            .Where(each => each.Division == area.Code && each.Day >= first && each.Day <= last)
            .ToListAsync(ct);
        var officialByDay = officialForecasts.ToLookup(each => each.Day);
        var measured = air.EvaluateDays(areaAir.ListAreaDays(area, await siteDays.LoadDays(area.ListEvaluatedSites(SiteKind.Air), first, last, ct)));
        var days = measured
            .Where(day => day.Air.Index is not null)
            .Select(day => new ComparedDay(day.Day, day.Air, grading.IsHeavy(day.Air.Index, day.Day), [.. All(day)]))
            .ToList();
        var late = officialForecasts.Sum(each => each.Wordings.Count(said => said.At > rules.On(each.Day).Body.Deadline(each.Day, 0)));
        return new Answer(area.Name, rules.On(last).Body, late, [.. CalculateScores(days)], days);

        IEnumerable<ForecastResult> All(AirOfDay day) =>
            Enumerable.Range(0, OfficialForecast.MaxLead + 1).Select(lead => CompareDay(officialByDay[day.Day], lead, day)).OfType<ForecastResult>();
    }

    private ForecastResult? CompareDay(IEnumerable<OfficialForecast> same, int lead, AirOfDay actual)
    {
        var rule = rules.On(actual.Day).Body;
        var deadline = rule.Deadline(actual.Day, lead);
        if (OfficialForecast.FindInForce(same, deadline) is not { } forecast)
            return null;
        var said = forecast.Wordings.Last(each => each.At <= deadline);
        return new(
            lead,
            $"/official-forecasts/{forecast.Id}",
            said.InWords(),
            grading.IsHeavy(grading.GetUpperIndex(said, actual.Day), actual.Day),
            said is { Low: { } low, High: { } high } ? IsWithin(actual.Air.Index, low == high ? rule.RangeAround(low) : (low, high)) : null,
            IsWithin(actual.Air.Grade?.Level, (said.Best.Level, said.Worst.Level)),
            said.Primary is [] && said.Worst.Level > 1 ? null : SharesPrimary(said.Primary, actual.Air)
        );
    }

    private static bool IsWithin(int? value, (int Low, int High) range) => value >= range.Low && value <= range.High;

    // Air of the first grade has no primary pollutant.
    private static bool? SharesPrimary(IReadOnlyList<string> primary, AirVerdict actual) =>
        actual.Primary is [] ? null : actual.Primary.Intersect(primary).Any();

    private static IEnumerable<Score> CalculateScores(List<ComparedDay> days) =>
        from day in days
        from said in day.Forecasts
        group (Said: said, Came: day.Heavy) by said.Lead into same
        orderby same.Key
        select new Score(
            same.Key,
            HeavyDays.Of([.. same.Select(each => (each.Said.Heavy, each.Came))]),
            days.Count(day => day.Heavy) - same.Count(each => each.Came),
            ToAccuracy([.. same.Select(each => each.Said.RangeHit)]),
            ToAccuracy([.. same.Select(each => each.Said.GradeHit)]),
            ToAccuracy([.. same.Select(each => each.Said.PrimaryHit)])
        );

    private static Accuracy ToAccuracy(List<bool?> hits) => new(hits.Count(hit => hit == true), hits.Count(hit => hit is not null));
}
