using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Ranking;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Lets a warning begin with a forecast that gives cause, unless one as bad still speaks of its first day.</summary>
internal sealed class RaiseWarning(AmbientDb db, Grading grading, OfficialOutlook official, Desk<ForecastWarning> desk)
{
    public async Task For(Forecast forecast, CancellationToken stop)
    {
        if (forecast.Reforecast || await Cause(forecast, stop) is not var (severity, title))
            return;
        var now = db.Now;
        if (forecast.Level is not null && official.Decides((await official.From(forecast.Day, now, stop))[forecast.SubjectId], forecast.Day))
            return;
        if (
            await db.ForecastWarnings.AnyAsync(
                each => each.SubjectId == forecast.SubjectId && each.UntilAt > now && each.Severity >= severity && each.State != ForecastWarningState.Lapsed,
                stop
            )
        )
            return;
        var warning = new ForecastWarning
        {
            Id = NewId.Make(),
            Division = forecast.Division,
            ForecastId = forecast.Id,
            SubjectId = forecast.SubjectId,
            Kind = forecast.Kind,
            Title = title,
            Detail = InWords(forecast.Days),
            Level = forecast.Level,
            Severity = severity,
            RaisedAt = now,
            UntilAt = BeijingTime.StartOf(forecast.Days[^1].Day.AddDays(1)),
        };
        desk.AddNew(warning, "raise", "发出提醒");
    }

    /// <summary>E.g. 11月18日中度污染，AQI 168（PM2.5）.</summary>
    public static string InWords(IEnumerable<ForecastDay> days) =>
        string.Join(
            '；',
            days.Where(day => day.Likely is not null)
                .Select(day =>
                    $"{day.Day.Month}月{day.Day.Day}日{day.Likely!.Grade.Name}"
                    + (day.Likely.Index is { } index ? $"，AQI {index}" : "")
                    + (day.Primary.Count > 0 ? $"（{string.Join('、', day.Primary)}）" : "")
                )
        );

    private async Task<(int Severity, string Title)?> Cause(Forecast forecast, CancellationToken stop)
    {
        if (forecast.Level is { } level)
            return ((int)level, $"{forecast.Name}预报达到重污染天气{level.InChinese()}预警条件");
        var target = await db.Set<QualityTarget>().FirstOrDefaultAsync(each => each.Subject == forecast.SubjectId && each.Year == forecast.Day.Year, stop);
        var demanded = grading.Demanded(forecast.Day, target?.WaterLevel);
        return
            forecast.Kind == SiteKind.Water
            && forecast.Days.Select(day => day.Likely?.Grade).MaxBy(grade => grade?.Level) is { } worst
            && worst.Level > demanded.Level
            ? (worst.Level, $"{forecast.Name}水质预报为{worst.Name}，达不到{demanded.Name}")
            : null;
    }
}
