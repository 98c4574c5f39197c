using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts.Method;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Makes forecasts and holds them against what came, for the job and for the forecaster alike. It changes rows; the caller commits.</summary>
internal sealed class ForecastOffice(AmbientDb db, ISites sites, IDivisions divisions, Grading grading, RaiseWarning warning)
{
    /// <summary>So many days after the last of a forecast, late and corrected values still count.</summary>
    private const int SettleDays = 2;

    private DateOnly Today => db.Today;

    /// <param name="Replaces">A row of that day says that there was too little to go by.</param>
    internal sealed record Owed(ForecastSubject Subject, DateOnly Day, bool Replaces);

    /// <summary>Which forecasts of the caller's area have not been given for these days.</summary>
    public async Task<List<Owed>> Missing(DateOnly first, DateOnly last, CancellationToken stop)
    {
        var subjects = ForecastSubject.All(await sites.All(stop), divisions, db.Caller.Division);
        var there = await db
            .Forecasts.Where(each => each.Day >= first && each.Day <= last)
            .Select(each => new { each.Id, each.Given })
            .ToDictionaryAsync(each => each.Id, each => each.Given, stop);
        return
        [
            .. from subject in subjects
            from day in Enumerable.Range(first.DayNumber, last.DayNumber - first.DayNumber + 1).Select(DateOnly.FromDayNumber)
            let id = Forecast.IdOf(subject.Id, day)
            where !there.GetValueOrDefault(id)
            select new Owed(subject, day, there.ContainsKey(id)),
        ];
    }

    /// <returns>How many could be given.</returns>
    public async Task<int> Issue(IReadOnlyList<Owed> owed, CancellationToken stop)
    {
        var (today, given) = (Today, 0);
        var hours = new SiteHours(sites, owed.Min(each => each.Day).AddDays(-Forecaster.HistoryDays), owed.Max(each => each.Day).AddDays(Forecaster.Days));
        // A county with one station shares its curves.
        foreach (var same in owed.GroupBy(each => string.Join(',', each.Subject.SiteIds)))
        {
            var (kind, table) = (same.First().Subject.Kind, await hours.Of(same.First().Subject.SiteIds, stop));
            foreach (var day in same.GroupBy(each => each.Day))
            {
                stop.ThrowIfCancellationRequested();
                List<ForecastCurve> curves = [.. grading.Codes(kind, day.Key).Select(code => Forecaster.Of(table, code, day.Key)).OfType<ForecastCurve>()];
                // Nobody waits for a re-forecast, so none is kept that says nothing.
                foreach (var (subject, _, replaces) in day.Where(each => curves.Count > 0 || (day.Key == today && !each.Replaces)))
                {
                    var forecast = Make(subject, day.Key, today, curves, table);
                    db.Entry(forecast).State = replaces ? EntityState.Modified : EntityState.Added;
                    db.Entry(forecast).Property(each => each.Given).OriginalValue = false;
                    if (!forecast.Given)
                        continue;
                    given++;
                    Compare(forecast, table, today);
                    await warning.For(forecast, stop);
                }
            }
        }
        return given;
    }

    /// <summary>Holds those against what came whose day for it is there.</summary>
    /// <returns>How many.</returns>
    public async Task<int> CompareDue(CancellationToken stop)
    {
        var today = Today;
        var due = await db.Forecasts.Where(each => each.CheckOn <= today).ToListAsync(stop);
        foreach (var same in due.GroupBy(each => each.Day))
        {
            var hours = new SiteHours(sites, same.Key, same.Key.AddDays(Forecaster.Days));
            foreach (var forecast in same)
                Compare(forecast, await hours.Of(forecast.SiteIds, stop), today);
        }
        return due.Count;
    }

    private Forecast Make(ForecastSubject subject, DateOnly day, DateOnly today, List<ForecastCurve> curves, HourTable table) =>
        new()
        {
            Id = Forecast.IdOf(subject.Id, day),
            SubjectId = subject.Id,
            Name = subject.Name,
            Division = subject.Division,
            Kind = subject.Kind,
            Scale = subject.Scale,
            Lake = subject.Lake,
            SiteIds = subject.SiteIds,
            Day = day,
            IssuedAt = db.Now,
            IssuedBy = db.Caller.Name,
            Reforecast = day < today,
            Method = Forecaster.Version,
            Given = curves.Count > 0,
            Curves = curves,
            Days = [.. Enumerable.Range(0, Forecaster.Days).Select(later => grading.Forecast(subject, curves, day, later))],
            Level = subject.Scale == ForecastScale.Site ? null : grading.Level(curves, day),
            GradeBefore = grading.Came(subject.Kind, subject.Lake, table, day.AddDays(-1))?.Grade.Level,
        };

    private void Compare(Forecast forecast, HourTable table, DateOnly today)
    {
        forecast.Checks =
        [
            .. from said in forecast.Days
            where said.Day < today
            let lead = said.Day.DayNumber - forecast.Day.DayNumber + 1
            let came = grading.Came(forecast.Kind, forecast.Lake, table, said.Day)
            let known = came is not null && said.Likely is not null
            select new ForecastCheck(
                lead,
                came,
                known ? came!.Grade.Level == said.Likely!.Grade.Level : null,
                known && forecast.GradeBefore is not null ? came!.Grade.Level == forecast.GradeBefore : null,
                [.. forecast.Curves.Select(curve => ForecastTally.Of(curve, lead, table.Days(curve.Code, said.Day, 1)))]
            ),
        ];
        forecast.CheckOn = today < forecast.Day.AddDays(Forecaster.Days + SettleDays) ? today.AddDays(1) : null;
    }
}
