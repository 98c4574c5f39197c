using Qingjian.Judgement.Deadlines;

namespace Qingjian.Judgement.AlarmConditions;

/// <summary>A level of an alarm condition.</summary>
/// <param name="Name">提示, 预警, 报警.</param>
/// <param name="Colour">blue, yellow, orange, red.</param>
/// <param name="When">What must hold.</param>
/// <param name="HoldMinutes">How long the condition must hold without a break before the level is raised; 0 for at once.</param>
/// <param name="ClearMinutes">How long the condition must be false, by its clearing thresholds, before the level is left; 0 for at once.</param>
public sealed record AlarmLevel(string Name, string Colour, AlarmTerm When, int HoldMinutes, int ClearMinutes);

/// <summary>Repeats an alarm that stays raised.</summary>
/// <param name="EveryMinutes">The interval in minutes.</param>
/// <param name="Most">The maximum number of repeats for one raising.</param>
public sealed record AlarmRepeat(int EveryMinutes, int Most);

/// <summary>Which days of the working calendar count.</summary>
public enum AlarmDays
{
    /// <summary>每天.</summary>
    Every = 1,

    /// <summary>工作日, make-up days counted.</summary>
    Workdays = 2,

    /// <summary>休息日和法定节假日.</summary>
    RestDays = 3,
}

/// <summary>When a condition is watched, in Beijing time. Outside these hours nothing is raised, but a raised alarm may clear.</summary>
/// <param name="Weekdays">1 Monday to 7 Sunday; empty for all.</param>
/// <param name="From">Beginning.</param>
/// <param name="To">End, exclusive; at or before <paramref name="From"/> it is that of the next day.</param>
/// <param name="Days">Which days of the working calendar.</param>
public sealed record AlarmSchedule(IReadOnlyList<int> Weekdays, TimeOnly From, TimeOnly To, AlarmDays Days)
{
    /// <summary>Whether a moment (Beijing time) is within the schedule.</summary>
    public bool IsActiveAt(DateTime at, WorkCalendar calendar)
    {
        var (day, time) = (DateOnly.FromDateTime(at), TimeOnly.FromDateTime(at));
        if (From < To)
            return time >= From && time < To && IsActiveOn(day, calendar);
        return (time >= From && IsActiveOn(day, calendar)) || (time < To && IsActiveOn(day.AddDays(-1), calendar));
    }

    /// <summary>The moments of a day at which the schedule may begin or end.</summary>
    public IEnumerable<DateTime> ListChangePoints(DateOnly day) => [day.ToDateTime(TimeOnly.MinValue), day.ToDateTime(From), day.ToDateTime(To)];

    // In a year without a calendar, Saturdays and Sundays are the rest days.
    private bool IsActiveOn(DateOnly day, WorkCalendar calendar)
    {
        var weekday = day.DayOfWeek == DayOfWeek.Sunday ? 7 : (int)day.DayOfWeek;
        if (Weekdays.Count > 0 && !Weekdays.Contains(weekday))
            return false;
        return Days == AlarmDays.Every || (calendar.FindDay(day)?.IsWorkday ?? weekday < 6) == (Days == AlarmDays.Workdays);
    }
}

/// <summary>报警条件: levels that are climbed and left one step at a time, with their durations, repeats and hours. An alarm is no verdict.</summary>
/// <param name="Levels">From the lowest to the highest, one to three.</param>
/// <param name="Repeat">How the alarm repeats; null to raise it only once.</param>
/// <param name="Schedule">When it is watched; null for always.</param>
public sealed record AlarmRule(IReadOnlyList<AlarmLevel> Levels, AlarmRepeat? Repeat, AlarmSchedule? Schedule)
{
    /// <summary>All comparisons and silences.</summary>
    public IEnumerable<AlarmTerm> Leaves() => Levels.SelectMany(level => level.When.Leaves());
}
