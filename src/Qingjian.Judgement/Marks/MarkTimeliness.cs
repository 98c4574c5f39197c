namespace Qingjian.Judgement.Marks;

/// <summary>An hour in which due data are missing, or invalid for a reason that the logger does not give.</summary>
/// <param name="Hour">Beginning, Beijing clock.</param>
/// <param name="Factors">Codes of the factors.</param>
public sealed record MarkGap(DateTime Hour, IReadOnlyList<string> Factors);

/// <summary>A mark on a day, with the time at which it was made.</summary>
/// <param name="Name">Chinese.</param>
/// <param name="From">First minute, Beijing clock.</param>
/// <param name="To">Minute after the last.</param>
/// <param name="MadeAt">When it was made, Beijing clock.</param>
/// <param name="Factors">Factor codes; empty means all.</param>
public sealed record TimedMark(string Name, DateTime From, DateTime To, DateTime MadeAt, IReadOnlyList<string> Factors);

/// <summary>Whether a day was marked in time: hours of missing data that nobody marked, and marks made after the time limit (标记超时).</summary>
/// <param name="Day">Beijing day.</param>
/// <param name="Due">Until when it was to be marked, Beijing clock.</param>
/// <param name="Unmarked">Hours that no mark made in time or late touches, in order.</param>
/// <param name="Late">Marks made after the limit, in order of their beginning.</param>
public sealed record MarkTimeliness(DateOnly Day, DateTime Due, IReadOnlyList<DateTime> Unmarked, IReadOnlyList<TimedMark> Late)
{
    /// <summary>Flags of the logger that are marks themselves (automatic marks of notice 21 of 2022): they say why a value does not count.</summary>
    public const string SelfMarkingFlags = "FMCDT";

    /// <summary>Evaluates a day. The order in which gaps and marks are given does not matter.</summary>
    /// <param name="day">Beijing day.</param>
    /// <param name="gaps">Hours that needed a mark.</param>
    /// <param name="marks">Marks of the outlet that are in force or await review.</param>
    /// <param name="catalogue">Gives the time limit.</param>
    public static MarkTimeliness Evaluate(DateOnly day, IEnumerable<MarkGap> gaps, IEnumerable<TimedMark> marks, MarkCatalogue catalogue)
    {
        var (begin, due) = (day.ToDateTime(TimeOnly.MinValue), catalogue.DueFor(day));
        var dayMarks = marks.Where(mark => mark.From < begin.AddDays(1) && mark.To > begin).ToList();
        var unmarked = gaps.Where(gap =>
                gap.Factors.Any(factor =>
                    !dayMarks.Exists(mark =>
                        mark.From < gap.Hour.AddHours(1) && mark.To > gap.Hour && (mark.Factors.Count == 0 || mark.Factors.Contains(factor))
                    )
                )
            )
            .Select(gap => gap.Hour)
            .Distinct()
            .Order();
        return new(
            day,
            due,
            [.. unmarked],
            [
                .. dayMarks
                    .Where(mark => mark.MadeAt > due)
                    .OrderBy(mark => mark.From)
                    .ThenBy(mark => mark.To)
                    .ThenBy(mark => mark.MadeAt)
                    .ThenBy(mark => mark.Name, StringComparer.Ordinal),
            ]
        );
    }
}
