namespace Qingjian.Ambient.Forecasts;

/// <summary>重污染天气预警启动标准, as <c>law/pollution-warnings</c> says.</summary>
/// <param name="Apart">Pollutants that do not trigger any level.</param>
internal sealed record WarningLevels(IReadOnlyList<WarningLevels.Step> Levels, IReadOnlyList<string> Apart)
{
    /// <param name="When">The level is met if all the conditions of any one list are met.</param>
    /// <param name="Say">Advice to the public.</param>
    internal sealed record Step(ControlLevel Level, IReadOnlyList<IReadOnlyList<Spell>> When, string Say);

    /// <summary>A run of consecutive days lasting at least Hours in total, each with an AQI greater than Above.</summary>
    internal sealed record Spell(int Above, int Hours);

    /// <summary>The highest level that the AQI of days in a row meets.</summary>
    public ControlLevel? FindLevel(IReadOnlyList<int> days) =>
        Levels
            .Where(step => step.When.Any(spells => spells.All(spell => CountLongestRun(days, spell.Above) * 24 >= spell.Hours)))
            .Max(step => (ControlLevel?)step.Level);

    private static int CountLongestRun(IReadOnlyList<int> days, int above) =>
        Enumerable.Range(0, days.Count).Select(first => days.Skip(first).TakeWhile(index => index > above).Count()).DefaultIfEmpty().Max();
}
