namespace Qingjian.Judgement.Incineration;

/// <summary>Hours of one furnace and quarter in which its monitor gave no valid data, marked and unmarked together, up to the end of a day
/// (Order No. 10 article 12).</summary>
/// <param name="Quarter">First day of the quarter.</param>
/// <param name="Day">The last day that is counted.</param>
/// <param name="Marked">Minutes marked as maintenance, calibration or fault of the monitor.</param>
/// <param name="Unmarked">Minutes of hours that are missing or invalid without a mark.</param>
/// <param name="Before">Marked and unmarked minutes together at the beginning of the day.</param>
/// <param name="Allowed">The allowance in minutes.</param>
public sealed record CemsUpkeep(DateOnly Quarter, DateOnly Day, int Marked, int Unmarked, int Before, int Allowed)
{
    /// <summary>Marked and unmarked minutes together at the end of the day.</summary>
    public int Total => Marked + Unmarked;

    /// <summary>Counts the minutes in the quarter up to the end of a day.</summary>
    /// <param name="day">Beijing day.</param>
    /// <param name="since">First hour counted: the beginning of the quarter, or of the outlet's data when that is later.</param>
    /// <param name="year">The marks of the furnace, evaluated at least to the end of the day.</param>
    /// <param name="hasValidData">Whether an hour has valid data of all judged factors.</param>
    /// <param name="rule">The rule in force.</param>
    /// <returns>Null where the rule has no such allowance.</returns>
    public static CemsUpkeep? Calculate(DateOnly day, DateTime since, FurnaceYear year, Func<DateTime, bool> hasValidData, IncinerationRule rule)
    {
        if (rule.Marks.FirstOrDefault(mark => mark.Effect == FurnaceEffect.LeftOut)?.Account is not { } account)
            return null;
        var (midnight, quarter) = (day.ToDateTime(TimeOnly.MinValue), account.PeriodOf(day.ToDateTime(TimeOnly.MinValue)));
        var (marked, unmarked, minutesBeforeDay) = (0, 0, 0);
        var begin = quarter.ToDateTime(TimeOnly.MinValue);
        for (var hour = since > begin ? since : begin; hour < midnight.AddDays(1); hour = hour.AddHours(1))
        {
            if (hour == midnight)
                minutesBeforeDay = marked + unmarked;
            var furnaceHour = year.Hours.GetValueOrDefault(hour);
            marked += furnaceHour?.LeftOut ?? 0;
            if (furnaceHour?.Kind is null or FurnaceHourKind.Judged && !hasValidData(hour))
                unmarked += 60;
        }
        return new(quarter, day, marked, unmarked, minutesBeforeDay, account.Minutes);
    }
}
