namespace Qingjian.Matters.Permits;

/// <summary>A month, quarter, half year or year of the calendar. It is stored by its name.</summary>
internal readonly partial record struct PermitPeriod(DateOnly First, int Months)
{
    private static readonly string[] Numerals = ["一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二"];

    public DateOnly Last { get; } = First.AddMonths(Months).AddDays(-1);

    public string Name =>
        $"{First.Year}年"
        + Months switch
        {
            1 => $"{First.Month}月",
            3 => $"第{(First.Month + 2) / 3}季度",
            6 => First.Month == 1 ? "上半年" : "下半年",
            _ => "",
        };

    public static IEnumerable<PermitPeriod> OfYear(int year, int months) =>
        Enumerable.Range(0, 12 / months).Select(at => new PermitPeriod(new(year, at * months + 1, 1), months));

    /// <summary>The months of a frequency as entries name it; 0 for any other.</summary>
    public static int MonthsOf(string? frequency) =>
        frequency switch
        {
            "每月" => 1,
            "每季度" => 3,
            "每半年" => 6,
            "每年" => 12,
            _ => 0,
        };

    /// <summary>Reads 2026年第03季, 2026年三季度, 2026Q3, 2026-07, 2026年上半年 or 2026年年报; null for anything else.</summary>
    public static PermitPeriod? Read(string typed)
    {
        if (PeriodPattern().Match(UserInput.NameKey(typed)) is not { Success: true, Groups: var parts })
            return null;
        var (months, word) =
            parts["quarter"].Success ? (3, parts["quarter"].Value)
            : parts["month"].Success ? (1, parts["month"].Value)
            : parts["half"].Success ? (6, parts["half"].Value == "上" ? "1" : "2")
            : (12, "1");
        var number = int.TryParse(word, CultureInfo.InvariantCulture, out var figure) ? figure : Array.IndexOf(Numerals, word) + 1;
        return number >= 1 && number * months <= 12 ? OfYear(int.Parse(parts["year"].Value, CultureInfo.InvariantCulture), months).ElementAt(number - 1) : null;
    }

    /// <summary>The period of a report, which can be submitted only once the period has run out.</summary>
    public static Outcome<PermitPeriod> ReadReportPeriod(string typed, DateOnly? submittedOn, DateOnly today)
    {
        if (Read(typed) is not { } period)
            return Refusal.OfField("permit-period", "period", "请填写报告期，如2026年第3季度、2026年7月、2026年；如被表格软件改成日期，请将该列设为文本。");
        if (period.Last >= today)
            return Refusal.OfField("permit-period", "period", $"{period.Name}尚未结束，请核对报告期。");
        if (submittedOn < period.Last || submittedOn > today)
            return Refusal.OfField("permit-submitted", "submittedOn", "提交日期不能早于报告期末，也不能晚于今天；不详可留空。");
        return period;
    }

    [GeneratedRegex(
        "^(?<year>20[0-9]{2})(年度?(全年|年?报表?)?|年?-?Q(?<quarter>[1-4])|年度?第?(?<quarter>0?[1-4]|[一二三四])季度?(季?报表?)?"
            + "|年第?(?<month>[0-9]{1,2}|[一二三四五六七八九十]{1,2})月份?(月?报表?)?|[-/](?<month>[0-9]{1,2})|年(?<half>[上下])半年)?(执行报告)?$"
    )]
    private static partial Regex PeriodPattern();
}
