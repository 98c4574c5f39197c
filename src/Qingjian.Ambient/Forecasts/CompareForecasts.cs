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
    AreaAir together,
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
    internal sealed record Said(int Lead, string Path, string Text, bool Heavy, bool? RangeHit, bool? GradeHit, bool? PrimaryHit);

    /// <summary>A day with a measured index.</summary>
    internal sealed record OfDay(DateOnly Day, AirVerdict Came, bool Heavy, IReadOnlyList<Said> Forecasts);

    internal sealed record Accuracy(int Hits, int Days);

    /// <param name="Unforecast">The number of heavily polluted days that have no forecast of this maker and lead.</param>
    internal sealed record Score(int Lead, HeavyDays Heavy, int Unforecast, Accuracy Range, Accuracy Grade, Accuracy Primary);

    /// <param name="Late">Official forecasts and revisions that were stored too late to count.</param>
    internal sealed record Answer(string Name, ForecastRules Rules, int Late, IReadOnlyList<Score> Scores, IReadOnlyList<OfDay> Days);

    /// <param name="from">The first day to compare; defaults to a month before the last day.</param>
    public static Task<Outcome<Answer>> Handle(
        string? division,
        DateOnly? from,
        DateOnly? to,
        CompareForecasts compare,
        CancellationToken ct
    ) => compare.Of(division, from, to, ct);

    private async Task<Outcome<Answer>> Of(string? division, DateOnly? from, DateOnly? to, CancellationToken ct)
    {
        var last = to < db.Today ? to.Value : db.Today.AddDays(-1);
        if (last.Year < EarliestYear || from > to || from > db.Today || last.DayNumber - from?.DayNumber >= MaxDays)
            return Refusal.OfField("forecast-days", "from", $"请选择已经过去的一段日期，一次最多{MaxDays}天。");
        if (!(await areas.Of(division, ct)).Try(out var area, out var why))
            return why;
        var first = from ?? last.AddMonths(-1);
        var entered = await db
            .OfficialForecasts.AsNoTracking()
            .Where(each => each.Division == area.Code && each.Day >= first && each.Day <= last)
            .ToListAsync(ct);
        var official = entered.ToLookup(each => each.Day);
        var measured = air.OfDays(together.Days(area, await siteDays.Of(area.Evaluated(SiteKind.Air), first, last, ct)));
        var days = measured
            .Where(day => day.Air.Index is not null)
            .Select(day => new OfDay(day.Day, day.Air, grading.IsHeavy(day.Air.Index, day.Day), [.. All(day)]))
            .ToList();
        var late = entered.Sum(each => each.Wordings.Count(said => said.At > rules.On(each.Day).Body.Deadline(each.Day, 0)));
        return new Answer(area.Name, rules.On(last).Body, late, [.. Scores(days)], days);

        IEnumerable<Said> All(AirOfDay day) =>
            Enumerable.Range(0, OfficialForecast.MaxLead + 1).Select(lead => CompareDay(official[day.Day], lead, day)).OfType<Said>();
    }

    private Said? CompareDay(IEnumerable<OfficialForecast> same, int lead, AirOfDay came)
    {
        var rule = rules.On(came.Day).Body;
        var deadline = rule.Deadline(came.Day, lead);
        if (OfficialForecast.InForce(same, deadline) is not { } forecast)
            return null;
        var said = forecast.Wordings.Last(each => each.At <= deadline);
        return new(
            lead,
            $"/official-forecasts/{forecast.Id}",
            said.InWords(),
            grading.IsHeavy(grading.Upper(said, came.Day), came.Day),
            said is { Low: { } low, High: { } high } ? Within(came.Air.Index, low == high ? rule.Around(low) : (low, high)) : null,
            Within(came.Air.Grade?.Level, (said.Best.Level, said.Worst.Level)),
            said.Primary is [] && said.Worst.Level > 1 ? null : Shares(said.Primary, came.Air)
        );
    }

    private static bool Within(int? value, (int Low, int High) range) => value >= range.Low && value <= range.High;

    // Air of the first grade has no primary pollutant.
    private static bool? Shares(IReadOnlyList<string> primary, AirVerdict came) => came.Primary is [] ? null : came.Primary.Intersect(primary).Any();

    private static IEnumerable<Score> Scores(List<OfDay> days) =>
        from day in days
        from said in day.Forecasts
        group (Said: said, Came: day.Heavy) by said.Lead into same
        orderby same.Key
        select new Score(
            same.Key,
            HeavyDays.Of([.. same.Select(each => (each.Said.Heavy, each.Came))]),
            days.Count(day => day.Heavy) - same.Count(each => each.Came),
            Counted([.. same.Select(each => each.Said.RangeHit)]),
            Counted([.. same.Select(each => each.Said.GradeHit)]),
            Counted([.. same.Select(each => each.Said.PrimaryHit)])
        );

    private static Accuracy Counted(List<bool?> hits) => new(hits.Count(hit => hit == true), hits.Count(hit => hit is not null));
}
