using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Overview;

/// <summary>One step on the way from a supervision order to a penalty case.</summary>
/// <param name="Order">The position of the step, smallest first.</param>
/// <param name="Reached">How many reached this step in the period.</param>
/// <param name="Waiting">What waits at this stage now; overdue entities last.</param>
/// <param name="Days">Median days that it took from the step before; null for the first step, or when nothing came.</param>
/// <param name="DaysBefore">The median for the preceding period of equal length; null in the same cases.</param>
/// <param name="Needs">Permission without which the stage is not shown.</param>
public sealed record Stage(int Order, Figure Reached, IReadOnlyList<Figure> Waiting, decimal? Days, decimal? DaysBefore, Permission Needs);

/// <summary>A module's steps between supervision order and penalty case. Register with <c>AddScoped&lt;IStageSource, …&gt;()</c>.</summary>
public interface IStageSource
{
    /// <summary>Its steps, within the caller's area.</summary>
    /// <param name="division">Division code to narrow to; null for the whole area.</param>
    /// <param name="span">The days looked at.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<Stage>> Read(string? division, StageSpan span, CancellationToken ct);
}

/// <summary>The period over which steps are counted, and the preceding period of equal length.</summary>
/// <param name="From">First Beijing day.</param>
/// <param name="To">Last, inclusive.</param>
public sealed record StageSpan(DateOnly From, DateOnly To)
{
    /// <summary>From the first of its month to a day.</summary>
    public static StageSpan MonthTo(DateOnly day) => new(day.AddDays(1 - day.Day), day);

    /// <summary>How many days.</summary>
    public int Length => To.DayNumber - From.DayNumber + 1;

    /// <summary>The first day of the preceding period of equal length.</summary>
    public DateOnly Before => From.AddDays(-Length);

    /// <summary>The days and the area as the query string of a list.</summary>
    public string ToQueryString(string? division) =>
        string.Create(CultureInfo.InvariantCulture, $"from={From:yyyy-MM-dd}&to={To:yyyy-MM-dd}{FormatDivisionQuery('&', division)}");

    /// <summary>The area as a query parameter, to append to a URL.</summary>
    /// <param name="separator">? or &amp;.</param>
    /// <param name="division">Division code; null or empty for none.</param>
    public static string FormatDivisionQuery(char separator, string? division) => string.IsNullOrEmpty(division) ? "" : $"{separator}division={division}";

    /// <summary>The median of some durations in days, to one decimal; null for none. Negative durations are left out.</summary>
    public static decimal? Median(IEnumerable<TimeSpan> durations)
    {
        var sorted = durations.Where(each => each >= TimeSpan.Zero).Order().ToList();
        if (sorted.Count == 0)
            return null;
        var middle = (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2;
        return decimal.Round(middle.TotalDays.ToDecimal(), 1);
    }
}
