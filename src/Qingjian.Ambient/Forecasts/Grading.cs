using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts.Method;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Law;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Gives forecast and measured days their class, each by the standards of its own day.</summary>
internal sealed class Grading(AmbientLaw law, LawTable<WarningLevels> warnings, LawTable<ForecastRules> rules)
{
    /// <summary>Of air the pollutants of the index, of water whatever is measured.</summary>
    public IEnumerable<string> Codes(SiteKind kind, DateOnly day) =>
        law.Factors(kind, day).Select(factor => factor.Code).Where(code => kind == SiteKind.Water || law.Air(day).Body.Codes.Contains(code));

    public ForecastDay Forecast(ForecastSubject subject, IReadOnlyList<ForecastCurve> curves, DateOnly first, int later)
    {
        var day = first.AddDays(later);
        var (low, mid, high) = (
            Values(curves, later, bands => bands.Low),
            Values(curves, later, bands => bands.Mid),
            Values(curves, later, bands => bands.High)
        );
        List<string> Names(IReadOnlyList<string> codes) =>
            [.. law.Factors(subject.Kind, day).Where(each => codes.Contains(each.Code)).Select(each => each.Name)];
        if (subject.Kind == SiteKind.Air)
            return AirOf(mid, day) is { Index: { } index } air
                ? new(day, Air(index, day), Air(Greatest(AirOf(low, day).Parts), day), Air(Greatest(AirOf(high, day).Parts), day), Names(air.Primary))
                : new(day, null, null, null, []);
        var classes = law.Water(day).Body;
        if (classes.Of(mid, subject.Lake) is not { Grade: { } grade } water)
            return new(day, null, null, null, []);
        // Which end of a band is the better one differs: oxygen is better high, pH in the middle.
        var levels = new[] { low, mid, high }
            .SelectMany(values => classes.Of(values, subject.Lake).Parts)
            .Where(part => !part.Apart)
            .ToLookup(part => part.Code, part => part.Level);
        var (best, worst) = (levels.Max(same => same.Min()), levels.Max(same => same.Max()));
        return new(day, Water(grade), Water(classes.Grades[best - 1]), Water(classes.Grades[worst - 1]), Names(water.Deciding));
    }

    public ForecastState? Came(SiteKind kind, bool lake, HourTable table, DateOnly day)
    {
        var hours = table.On(day);
        if (kind == SiteKind.Air)
            return law.Air(day).Body.OfDay(hours).Index is { } index ? Air(index, day) : null;
        var means = hours.Values.SelectMany(hour => hour).GroupBy(pair => pair.Key).ToDictionary(same => same.Key, same => same.Average(pair => pair.Value));
        return law.Water(day).Body.Of(means, lake).Grade is { } grade ? Water(grade) : null;
    }

    /// <summary>The warning whose criteria the likely air of an area meets.</summary>
    public ControlLevel? Level(IReadOnlyList<ForecastCurve> curves, DateOnly first)
    {
        var levels = warnings.On(first).Body;
        var counted = curves.Where(curve => !levels.Apart.Contains(curve.Code)).ToList();
        return levels.Of([
            .. Enumerable.Range(0, Forecaster.Days).Select(later => Greatest(AirOf(Values(counted, later, bands => bands.Mid), first.AddDays(later)).Parts)),
        ]);
    }

    /// <summary>The same of official forecasts, by their upper ends. A day without one breaks a spell.</summary>
    public ControlLevel? Level(IEnumerable<OfficialForecast> days, DateOnly first)
    {
        var levels = warnings.On(first).Body;
        var apart = law.Factors(SiteKind.Air, first).Where(factor => levels.Apart.Contains(factor.Code)).Select(factor => factor.Name).ToList();
        var counted = days.Where(each => each.Day >= first && (each.Wordings[^1].Primary is [] || each.Wordings[^1].Primary.Except(apart).Any()))
            .ToDictionary(each => each.Day.DayNumber - first.DayNumber, each => Upper(each.Wordings[^1], each.Day));
        return levels.Of([.. Enumerable.Range(0, counted.Keys.DefaultIfEmpty().Max() + 1).Select(later => counted.GetValueOrDefault(later))]);
    }

    /// <summary>The upper end of the range; without one, the least index of the worst grade.</summary>
    public int Upper(ForecastWording said, DateOnly day) => said.High ?? (said.Worst.Level == 1 ? 0 : law.Air(day).Body.Grades[said.Worst.Level - 2].UpTo + 1);

    /// <summary>Null without an index.</summary>
    public bool? IsHeavy(int? index, DateOnly day) => index is null ? null : index > rules.On(day).Body.HeavyAbove;

    /// <summary>The worst class that a section may have on a day: that of its target, or else of good water.</summary>
    public ForecastGrade Demanded(DateOnly day, int? target) => Water(law.Water(day).Body.Grades[(target ?? law.Water(day).Body.GoodUpTo) - 1]).Grade;

    private static Dictionary<string, decimal> Values(IReadOnlyList<ForecastCurve> curves, int later, Func<ForecastBands, IReadOnlyList<double?>> end) =>
        curves.Where(curve => end(curve.Days)[later] is not null).ToDictionary(curve => curve.Code, curve => end(curve.Days)[later]!.Value.ToDecimal());

    // A day all of whose hours have the day's value has that value as its mean, and as its greatest of eight hours.
    private AirIndex.Result AirOf(Dictionary<string, decimal> values, DateOnly day) =>
        law.Air(day).Body.OfDay(Enumerable.Range(0, 24).ToDictionary(hour => hour, IReadOnlyDictionary<string, decimal> (_) => values));

    private static int Greatest(IReadOnlyList<AirIndex.Part> parts) => parts.Select(part => part.Index).DefaultIfEmpty().Max();

    private ForecastState Air(int index, DateOnly day)
    {
        var grade = law.Air(day).Body.GradeOf(index);
        return new(new(grade.Level, grade.Name, grade.Colour), index);
    }

    private static ForecastState Water(WaterClasses.Grade grade) => new(new(grade.Level, grade.Name, grade.Colour), null);
}
