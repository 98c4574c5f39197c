using System.Globalization;
using System.Text.RegularExpressions;

namespace Qingjian.Vocabulary;

// The reader of days and moments.
public static partial class UserInput
{
    private static readonly string[] DayForms = ["yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyy年M月d日", "yyyy年M月d号", "yyyyMMdd"];

    // The day from which spreadsheets count; a table saved without its formats shows days and moments as such serial numbers.
    private static readonly DateTime SerialEpoch = new(1899, 12, 30);

    /// <summary>A day: 2026-01-31, 2026/1/31, 2026.1.31, 2026年1月31日 or 号, 二〇二六年一月三十一日, 20260131, each with or without its weekday and a time of
    /// day. Without its year or its day it is refused.</summary>
    public static Outcome<DateOnly> ReadDay(string typed)
    {
        var text = NormaliseDateText(typed);
        if (ParseDay(text) is { } day)
            return day;
        if (SerialPattern().Match(text) is { Success: true } serial)
            return DateOnly.FromDateTime(FromSerial(serial));
        return Refusal.Of(
            "typed-day",
            YearAndMonth().IsMatch(text) ? $"“{typed}”缺少日，请填写为2026-01-31。"
                : MonthAndDay().IsMatch(text) || MonthAndDayInFigures().IsMatch(text) ? $"“{typed}”缺少年份，请填写为2026-01-31。"
                : ShortYear().IsMatch(text) ? $"“{typed}”的年份不是四位数，无法确定年份，请填写为2026-01-31。"
                : $"“{typed}”不是日期，请填写为2026-01-31。"
        );
    }

    /// <summary>The last day of a month that stands without a day: 2029年11月, 2029-11. Null for any other text, and for 2029.1, which a spreadsheet also
    /// makes of 2029.10.</summary>
    public static DateOnly? ReadEndOfMonth(string typed)
    {
        if (WholeMonth().Match(NormaliseDateText(typed)) is not { Success: true } found)
            return null;
        var year = int.Parse(found.Groups["year"].Value, CultureInfo.InvariantCulture);
        var month = int.Parse(found.Groups["month"].Value, CultureInfo.InvariantCulture);
        return new DateOnly(year, month, DateTime.DaysInMonth(year, month));
    }

    /// <summary>The months of a term: 3年, 两年, 18个月. Null for any other text, and for more than ten years: 29年 may be 2029.</summary>
    public static int? ReadMonths(string typed)
    {
        if (TermLength().Match(NormaliseDateText(typed)) is not { Success: true } term)
            return null;
        return int.Parse(term.Groups["count"].Value, CultureInfo.InvariantCulture) * (term.Groups["years"].Success ? 12 : 1);
    }

    /// <summary>Reads a moment in Beijing time: a day alone or with its time, 2026-01-31 13:00, 2026年1月31日下午1点半, 2026013113, 2026-01-31 24:00 (the next
    /// midnight). A text with another offset from UTC is converted.</summary>
    public static Outcome<DateTime> ReadMoment(string typed)
    {
        var text = NormaliseDateText(typed);
        if (OffsetPattern().IsMatch(text) && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.None, out var instant))
            return BeijingTime.ClockOf(instant);
        if (SerialPattern().Match(text) is { Success: true } serial)
            return FromSerial(serial);
        var time = CompactPattern().Match(text) is { Success: true } compact ? compact : TimeOfDay().Match(text);
        var date = time.Groups["day"].Success ? time.Groups["day"].Value : text[..(time.Success ? time.Index : text.Length)];
        if (!ReadDay(date.TrimEnd('T')).Try(out var day, out var why))
            return why;
        var (minute, second) = (time.Groups["half"].Success ? 30 : ReadGroup("minute"), ReadGroup("second"));
        var hour = To24Hour(ReadGroup("hour"), time.Groups["part"].Value.ToUpperInvariant(), time.Groups["second"].Success);
        if (day == DateOnly.MaxValue && hour == 24)
            return Refusal.Of("typed-time", $"“{typed}”超出合理范围，请核对年份。");
        return hour is >= 0 and < 24 && minute < 60 && second < 60 || (hour, minute, second) == (24, 0, 0)
            ? day.ToDateTime(TimeOnly.MinValue).AddHours(hour).AddMinutes(minute).AddSeconds(second)
            : Refusal.Of("typed-time", $"“{typed}”的时刻不正确，请填写为2026-01-31 13:00。");

        int ReadGroup(string name) => time.Groups[name] is { Success: true } found ? int.Parse(found.Value, CultureInfo.InvariantCulture) : 0;
    }

    /// <summary>Reads a moment whose day and time are in two cells, in either order. The time may be an hour alone, or a fraction of a day.</summary>
    public static Outcome<DateTime> ReadMoment(string one, string other)
    {
        if ((JoinDayAndTime(ToHalfWidth(one), ToHalfWidth(other)) ?? JoinDayAndTime(ToHalfWidth(other), ToHalfWidth(one))) is { } joined)
            return joined;
        // Two whole dates: the second is the same day with its time, or another date of the row.
        if (ReadMoment(one).Try(out var first, out _) && ReadMoment(other).Try(out var second, out _))
            return second.Date == first ? second : first;
        if (Text(one).Length == 0 && ReadMoment(other).Try(out second, out _))
            return second;
        return Refusal.Of("typed-time", $"“{one}”和“{other}”无法组成有效的日期和时刻，请填写为2026-01-31 10:00。");

        static DateTime? JoinDayAndTime(string date, string time)
        {
            if (!ReadMoment(date).Try(out var day, out _) || day.TimeOfDay > TimeSpan.Zero || time.Length == 0)
                return null;
            if (ShareOfDay().IsMatch(time))
                return day + RoundDayFraction(time);
            var clock = time.Length < 3 && char.IsAsciiDigit(time[^1]) ? $"{time}时" : time;
            return ReadMoment(FormattableString.Invariant($"{day:yyyy-MM-dd} {clock}")).Try(out var at, out _) ? at : null;
        }
    }

    /// <summary>Whether the text includes a time of day, even midnight, rather than a day alone.</summary>
    public static bool HasTimeOfDay(string typed) =>
        NormaliseDateText(typed) is var text
        && (
            TimeOfDay().IsMatch(text)
            || OffsetPattern().IsMatch(text)
            || CompactPattern().IsMatch(text)
            || SerialPattern().Match(text).Groups["share"].Length > 1
        );

    private static DateOnly? ParseDay(string text)
    {
        var day = TimeOfDay().Replace(ClockPattern().Replace(text, ""), "").TrimEnd('T', ' ');
        return DateOnly.TryParseExact(day, DayForms, CultureInfo.InvariantCulture, DateTimeStyles.AllowInnerWhite, out var read) ? read : null;
    }

    private static DateTime FromSerial(Match serial) =>
        SerialEpoch.AddDays(int.Parse(serial.Groups["days"].ValueSpan, CultureInfo.InvariantCulture)) + RoundDayFraction($"0{serial.Groups["share"].Value}");

    // Converts a fraction of a day to a time. Four decimals are too few to give the second, so such a fraction is rounded to the minute.
    private static TimeSpan RoundDayFraction(string share) =>
        double.Parse(share, CultureInfo.InvariantCulture) is var days && share.Length > 6
            ? TimeSpan.FromSeconds(Math.Round(days * 86_400))
            : TimeSpan.FromMinutes(Math.Round(days * 1440));

    // -1 where the hour and the part of the day do not fit. People's 上午12点 is noon, while Windows writes midnight as 上午 12:00:00.
    private static int To24Hour(int hour, string part, bool withSeconds) =>
        (part, hour) switch
        {
            ("", _) => hour,
            ("AM" or "凌晨", 12) => 0,
            ("上午", 12) => withSeconds ? 0 : -1,
            ("AM" or "凌晨" or "上午" or "早上" or "早晨", < 12) => hour,
            ("PM" or "下午", >= 1 and < 12) or ("中午", 1 or 2) or ("傍晚" or "晚上" or "晚" or "夜间", >= 5 and <= 12) => hour + 12,
            ("PM" or "下午", >= 12) or ("中午", >= 11 and <= 14) or ("傍晚" or "晚上" or "晚" or "夜间", >= 17) => hour,
            _ => -1,
        };

    // Converts a text to half width, removes the weekday, and replaces Chinese numerals with digits.
    private static string NormaliseDateText(string typed)
    {
        var text = WeekdayPattern().Replace(ToHalfWidth(typed), " ").Trim();
        return NumeralsPattern().Replace(text, found => ChineseNumber.Read(found.Value)?.ToString(CultureInfo.InvariantCulture) ?? found.Value);
    }

    [GeneratedRegex(@"\s*\(?(星期|周)[一二三四五六日天]\)?\s*")]
    private static partial Regex WeekdayPattern();

    [GeneratedRegex("[〇○零一二两三四五六七八九十]{1,4}(?=[年月日号时点分])")]
    private static partial Regex NumeralsPattern();

    [GeneratedRegex(@"(T|\s+)[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)?(Z|[+-][0-9]{2}:[0-9]{2})?$")]
    private static partial Regex ClockPattern();

    [GeneratedRegex(@"[0-9]:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)?(Z|[+-][0-9]{2}:?[0-9]{2})$")]
    private static partial Regex OffsetPattern();

    [GeneratedRegex(@"^(?<day>(19|20)[0-9]{6})(?<hour>[0-9]{2})(?<minute>[0-9]{2})?(?<second>[0-9]{2})?$")]
    private static partial Regex CompactPattern();

    [GeneratedRegex(@"^(?<days>[1-7][0-9]{4})(?<share>\.[0-9]+)?$")]
    private static partial Regex SerialPattern();

    [GeneratedRegex(@"^0\.[0-9]+$")]
    private static partial Regex ShareOfDay();

    [GeneratedRegex(
        @"((?<part>[上中下]午|凌晨|早[上晨]|傍晚|晚上?|夜间)|(?<=[\sT日号]))\s*(?<hour>[0-9]{1,2})\s*[:时点]\s*"
            + @"((?<half>半)|(?<minute>[0-9]{1,2})?\s*([:分]\s*(?<second>[0-9]{1,2})?(\.[0-9]+)?秒?)?)[整许]?\s*(?<part>[AaPp][Mm]|[上下]午)?$"
    )]
    private static partial Regex TimeOfDay();

    [GeneratedRegex(@"^[0-9]{4}\s*(年|-|/|\.)\s*[0-9]{1,2}\s*月?$")]
    private static partial Regex YearAndMonth();

    [GeneratedRegex(@"^[0-9]{1,2}\s*月\s*[0-9]{1,2}\s*[日号]$")]
    private static partial Regex MonthAndDay();

    [GeneratedRegex(@"^[0-9]{1,2}[-/][0-9]{1,2}$")]
    private static partial Regex MonthAndDayInFigures();

    [GeneratedRegex(@"^[0-9]{1,2}[-/.年][0-9]{1,2}[-/.月][0-9]{1,2}[日号]?$")]
    private static partial Regex ShortYear();

    [GeneratedRegex(@"^(?<year>(19|20)[0-9]{2})\s*([-/年]|\.(?!1$))\s*(?<month>0?[1-9]|1[0-2])\s*(月[底末]?)?$")]
    private static partial Regex WholeMonth();

    [GeneratedRegex(@"^((?<count>[1-9]|10)\s*(?<years>年)|(?<count>[1-9][0-9]?)\s*个月)$")]
    private static partial Regex TermLength();
}
