using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Judges forecast and measured days, each by the standards of its own day.</summary>
internal sealed class Grading(AmbientLaw law, LawTable<WarningLevels> warnings, LawTable<ForecastRules> rules)
{
    /// <summary>The warning whose criteria official forecasts meet, by their upper ends. A day without one breaks a spell.</summary>
    public ControlLevel? FindWarningLevel(IEnumerable<OfficialForecast> days, DateOnly first)
    {
        var levels = warnings.On(first).Body;
        var excludedNames = law.Factors(SiteKind.Air, first).Where(factor => levels.Apart.Contains(factor.Code)).Select(factor => factor.Name).ToList();
        var counted = days.Where(each => each.Day >= first && (each.Wordings[^1].Primary is [] || each.Wordings[^1].Primary.Except(excludedNames).Any()))
            .ToDictionary(each => each.Day.DayNumber - first.DayNumber, each => GetUpperIndex(each.Wordings[^1], each.Day));
        return levels.FindLevel([.. Enumerable.Range(0, counted.Keys.DefaultIfEmpty().Max() + 1).Select(dayOffset => counted.GetValueOrDefault(dayOffset))]);
    }

    /// <summary>The upper end of the forecast range or, without a range, the lowest index of the worst grade.</summary>
    public int GetUpperIndex(ForecastWording wording, DateOnly day) =>
        wording.High ?? (wording.Worst.Level == 1 ? 0 : law.Air(day).Body.Grades[wording.Worst.Level - 2].UpTo + 1);

    public bool IsHeavy(int? index, DateOnly day) => index > rules.On(day).Body.HeavyAbove;
}
