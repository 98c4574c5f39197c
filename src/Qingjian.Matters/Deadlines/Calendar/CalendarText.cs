using System.Text.Encodings.Web;
using System.Text.Unicode;

namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>Writes the days of an administrator's calendar as a law file. It accepts either every day of a year, or only the days that differ from the plain
/// week, as the notice of the State Council lists them. Anything in between is refused as a truncated file.</summary>
internal static class CalendarText
{
    private static readonly JsonSerializerOptions JsonOptions = new() { WriteIndented = true, Encoder = JavaScriptEncoder.Create(UnicodeRanges.All) };

    // Holidays on fixed dates of 全国年节及纪念日放假办法: a table that calls one of them a workday is not the calendar of a year.
    private static readonly (int Month, int Day, string Name)[] FixedHolidays =
    [
        (1, 1, "元旦"),
        (5, 1, "劳动节"),
        (10, 1, "国庆节"),
        (10, 2, "国庆节"),
        (10, 3, "国庆节"),
    ];

    public static string PathOf(int year) => string.Create(CultureInfo.InvariantCulture, $"calendar/{year}.json");

    /// <summary>The law file of a year, or why the days are no year.</summary>
    /// <param name="days">Named days.</param>
    /// <param name="provisional">No notice stands behind it.</param>
    /// <param name="document">The notice.</param>
    public static Outcome<(int Year, string Text)> Write(IReadOnlyList<NamedDay> days, bool provisional, string document)
    {
        if (days.Count == 0)
            return Refusal.OfField("calendar-empty", "text", "文件中没有日期，请选择工作日历文件。");
        var year = days[0].Date.Year;
        if (days.FirstOrDefault(day => day.Date.Year != year) is { } otherYearDay)
            return Refusal.OfField("calendar-years", "text", $"一次载入一个年份：文件中既有{year}年也有{otherYearDay.Date.Year}年。请按年分开。");
        var length = DateTime.IsLeapYear(year) ? 366 : 365;
        if (days.Count > 120 && days.Count != length)
        {
            var missing = Enumerable.Range(0, length).Select(new DateOnly(year, 1, 1).AddDays).Except(days.Select(day => day.Date)).ToList();
            return Refusal.OfField(
                "calendar-gap",
                "text",
                $"{year}年的日历缺{missing.Count}天（{string.Join("、", missing.Take(5).Select(day => day.ToString("M月d日", CultureInfo.InvariantCulture)))}{(missing.Count > 5 ? "等" : "")}）。请补齐全年，或只列放假和调休的日期。"
            );
        }
        var daysByDate = days.ToDictionary(day => day.Date);
        foreach (var (month, date, name) in FixedHolidays)
            if (!daysByDate.TryGetValue(new DateOnly(year, month, date), out var day) || day.Workday)
                return Refusal.OfField(
                    "calendar-holidays",
                    "text",
                    $"{year}年{month}月{date}日（{name}）未列为休息日，该文件可能不是全年的放假安排，请核对文件。"
                );

        var special = SelectSpecialDays(days)
            .Select(day => new
            {
                date = day.Date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
                workday = day.Workday,
                name = day.Name.Length > 0 ? day.Name
                : day.Workday ? "调休"
                : "节假日",
            });
        var text = JsonSerializer.Serialize(
            new
            {
                kind = "calendar",
                id = year.ToString(CultureInfo.InvariantCulture),
                title = provisional ? $"{year}年暂定工作日历" : $"{year}年部分节假日安排",
                issuer = provisional ? "系统管理员载入" : "国务院办公厅",
                document,
                clause = "全文",
                in_force_from = $"{year}-01-01",
                in_force_until = $"{year}-12-31",
                trust = provisional ? "memory" : "text",
                origin = "loaded by an administrator",
                status = provisional ? "provisional" : "published",
                weekend = "周末",
                days = special,
                examples = Array.Empty<object>(),
            },
            JsonOptions
        );
        return (year, text);
    }

    /// <summary>The days that differ from the plain week, and named holidays.</summary>
    public static IEnumerable<NamedDay> SelectSpecialDays(IEnumerable<NamedDay> days) =>
        days.Where(day => day.Workday == IsWeekend(day.Date) || (!day.Workday && day.Name is not ("" or "周末")));

    private static bool IsWeekend(DateOnly day) => day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday;
}
