using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Keeps the reminders of heavy pollution in step with the official forecasts, however these were entered, revised or taken back.</summary>
[Job("按正式预报提醒重污染天气")]
internal sealed class WatchOfficialForecasts(AmbientDb db, OfficialOutlook outlook, Grading grading, Workflow<ForecastWarning> workflow) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    public async Task Run(CancellationToken ct)
    {
        var (now, today) = (db.Now, db.Today);
        var activeWarnings = await db
            .ForecastWarnings.AsNoTracking()
            .Where(each => each.ForecastId == "" && each.UntilAt > now && each.State != ForecastWarningState.Lapsed)
            .ToListAsync(ct);
        var areas = await outlook.LoadInForce(activeWarnings.Select(each => BeijingTime.DayOf(each.RaisedAt)).Append(today).Min(), now, ct);
        var outdated = activeWarnings.FindAll(each => IsOutdated(each, areas[each.SubjectId]));
        await workflow.RunOnEach<LapseWarning, EmptyRequest>(
            outdated.Where(each => each.State == ForecastWarningState.Open).Select(each => each.Id),
            each => new(each.Version),
            ct
        );
        // A reminder that has been assessed covers its own days at its level and below, even after the forecast has improved.
        var coveringWarnings = activeWarnings
            .Where(each => each.State != ForecastWarningState.Open || !outdated.Contains(each))
            .ToLookup(each => each.SubjectId);
        foreach (var area in areas)
        {
            var days = area.Where(each => each.Day >= today).ToList();
            if (grading.FindWarningLevel(days, today) is not { } level || coveringWarnings[area.Key].Any(each => each.Severity >= (int)level))
                continue;
            // The reminder ends with the days that triggered it, so that a later polluted spell gets its own reminder.
            var last = days.Where((_, at) => grading.FindWarningLevel(days.Take(at + 1), today) == level).First();
            var warning = new ForecastWarning
            {
                Id = NewId.Make(),
                Division = area.Key,
                ForecastId = "",
                SubjectId = area.Key,
                Kind = SiteKind.Air,
                Title = $"{last.AreaName}正式预报达到重污染天气{level.InChinese()}预警条件",
                Detail = OfficialOutlook.InWords(days),
                Level = level,
                Severity = (int)level,
                RaisedAt = now,
                UntilAt = BeijingTime.StartOf(last.Day.AddDays(1)),
            };
            await workflow.Commit(warning, workflow.BeginCreate(warning, "raise", "发出提醒", ct));
        }
    }

    // Days are counted from the day of the reminder, so that the passing of time alone does not make a reminder outdated.
    private bool IsOutdated(ForecastWarning warning, IEnumerable<OfficialForecast> days) =>
        grading.FindWarningLevel(days, BeijingTime.DayOf(warning.RaisedAt)) != warning.Level;
}
