namespace Qingjian.Platform.Documents.Papers;

/// <summary>How papers write dates, instants and amounts.</summary>
public static class PaperWords
{
    /// <summary>2026年9月8日.</summary>
    public static string Of(DateOnly day) => BeijingTime.InChinese(day);

    /// <summary>2026年9月8日14时05分, Beijing time.</summary>
    public static string Of(DateTimeOffset at)
    {
        var local = BeijingTime.ClockOf(at);
        return string.Create(CultureInfo.InvariantCulture, $"{local.Year}年{local.Month}月{local.Day}日{local.Hour}时{local.Minute:00}分");
    }

    /// <summary>390000元（大写：叁拾玖万元整）.</summary>
    public static string Of(Money amount) => $"{FormatFigures(amount)}元（大写：人民币{amount.InCapitals()}）";

    /// <summary>390000 or 390000.50: no separators, as papers write it.</summary>
    public static string FormatFigures(Money amount) =>
        amount.Yuan == decimal.Truncate(amount.Yuan)
            ? amount.Yuan.ToString("0", CultureInfo.InvariantCulture)
            : amount.Yuan.ToString("0.00", CultureInfo.InvariantCulture);
}
