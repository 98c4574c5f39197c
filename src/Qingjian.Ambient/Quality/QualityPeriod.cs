namespace Qingjian.Ambient.Quality;

/// <summary>A month or a year, as far as its days have ended.</summary>
/// <param name="End">Its last day.</param>
/// <param name="To">The last day that counts; before <paramref name="From"/> while none has ended.</param>
internal sealed record QualityPeriod(DateOnly From, DateOnly End, DateOnly To)
{
    private const int FirstYear = 2000;

    public bool IsYear => From.Month != End.Month;
    public bool Ended => To == End;
    public int Length => End.DayNumber - From.DayNumber + 1;
    public int Elapsed => Math.Max(0, To.DayNumber - From.DayNumber + 1);

    /// <summary>2026 or 2026-11.</summary>
    public string Key => IsYear ? $"{From.Year}" : $"{From:yyyy-MM}";
    public string Name => IsYear ? $"{From.Year}年" : $"{From.Year}年{From.Month}月";

    /// <summary>The day whose law applies to the period.</summary>
    public DateOnly LawDay => To < From ? From : To;

    public IEnumerable<QualityPeriod> Months => Enumerable.Range(From.Month, End.Month - From.Month + 1).Select(month => Month(new(From.Year, month, 1), To));

    /// <summary>The same days one year earlier.</summary>
    public QualityPeriod YearBefore
    {
        get
        {
            var last = Ended ? End : To.AddYears(-1);
            return IsYear ? Year(From.Year - 1, last) : Month(From.AddYears(-1), last);
        }
    }

    public bool Contains(DateOnly day) => day >= From && day <= To;

    public static QualityPeriod Year(int year, DateOnly last) => CreateUpTo(new(year, 1, 1), new(year, 12, 31), last);

    public static QualityPeriod Month(DateOnly day, DateOnly last) =>
        CreateUpTo(new(day.Year, day.Month, 1), new(day.Year, day.Month, DateTime.DaysInMonth(day.Year, day.Month)), last);

    /// <summary>The last day that has ended.</summary>
    public static DateOnly Yesterday(DateTimeOffset now) => BeijingTime.DayOf(now).AddDays(-1);

    /// <summary>Reads a year, up to next year. Defaults to yesterday's year.</summary>
    public static Outcome<QualityPeriod> ReadYear(int? year, DateTimeOffset now) => Read($"{year ?? Yesterday(now).Year}", now);

    /// <summary>Parses a <see cref="Key"/>. Defaults to yesterday's month.</summary>
    public static Outcome<QualityPeriod> Read(string? key, DateTimeOffset now)
    {
        var last = Yesterday(now);
        if (string.IsNullOrEmpty(key))
            return Month(last, last);
        var isYear = key.Length == 4;
        return
            DateOnly.TryParseExact(isYear ? $"{key}-01-01" : $"{key}-01", "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var first)
            && first.Year >= FirstYear
            && first.Year <= last.Year + 1
            ? isYear
                ? Year(first.Year, last)
                : Month(first, last)
            : Refusal.OfField("quality-period", "period", $"请选择{FirstYear}年至{last.Year + 1}年之间的一个年份或月份。");
    }

    /// <summary>Scales a count by part / whole, rounded up and at least 1.</summary>
    public static int Prorate(int count, int part, int whole) => Math.Max(1, (count * part + whole - 1) / whole);

    private static QualityPeriod CreateUpTo(DateOnly from, DateOnly end, DateOnly last) => new(from, end, last < end ? last : end);
}
