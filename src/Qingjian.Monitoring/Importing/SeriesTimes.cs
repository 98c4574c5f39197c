using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract.Imports;
using static Qingjian.Monitoring.Importing.SeriesColumns;

namespace Qingjian.Monitoring.Importing;

/// <summary>The periods of an export: 2024-03-05 07, 00～01 below a day, hours from 1 to 24, numbered minutes.</summary>
internal static partial class SeriesTimes
{
    /// <summary>A placeholder for the kind when all values are at midnight, until the user has said which kind they are.</summary>
    private const string OnlyMidnights = "每天只有0点的值";

    /// <summary>The prefix of the placeholder for the kind when the title names a different period than the times show.</summary>
    private const string TitleSays = "标题写着";

    private static readonly (string, PeriodKind)[] Kinds =
    [
        ("小时值", PeriodKind.Hour),
        ("日值", PeriodKind.Day),
        (Minutes, PeriodKind.Minute),
        ("小时均值", PeriodKind.Hour),
        ("日均值", PeriodKind.Day),
        ("小时数据", PeriodKind.Hour),
        ("日数据", PeriodKind.Day),
        ("分钟数据", PeriodKind.Minute),
    ];

    /// <summary>Adds what only the whole column of times, or the text around the table, can tell.</summary>
    public static void AddFacts(Dictionary<string, string> facts, SheetHints hints)
    {
        var column = hints.HeadingOf(TimeOfDay) is null ? At : TimeOfDay;
        var all = hints.CellsOf(column).Select(UserInput.ToHalfWidth).Where(text => char.IsAsciiDigit(text.FirstOrDefault())).ToList();
        var times = all.Distinct().ToList();
        var clocks = times.Select(text => ClockRegex().Match(text)).Where(clock => clock.Success).ToList();
        var (numbered, dated) = (hints.HeadingOf(column) == "分钟", column == TimeOfDay || clocks.Exists(clock => clock.Groups["day"].Success));
        if (!facts.Remove(Day, out var labelled) || FindDay(labelled) is not { } day)
            day = hints.Texts.Select(FindDay).FirstOrDefault(found => found is not null);
        if (day is not null && !dated && (numbered || clocks.Count > 0 || times.Exists(DayOfMonth().IsMatch)))
            facts[Day] = day;
        var hours = clocks.Where(clock => !clock.Groups["last"].Success).Select(clock => GroupNumber(clock, "hour")).ToList();
        if (numbered ? times.Contains("1") && !times.Contains("0") : hours.Contains(24) && !hours.Contains(0))
            facts.TryAdd(TimeMeaning, End);
        if (!dated && FirstBeforeMidnight([.. clocks.Select(MinuteOf)]) is { } start)
            facts[MidnightCrossing] = FormattableString.Invariant($"从{start / 60:00}:{start % 60:00}排到次日");
        // An office program writes midnight as a whole number of days.
        if (
            times.Exists(text => SerialDateRegex().IsMatch(text) && text.Contains('.', StringComparison.Ordinal))
            && times.TrueForAll(SerialDateRegex().IsMatch)
            && hints.HeadingOf(Kind) is null
        )
            facts.TryAdd(Kind, times.TrueForAll(text => UserInput.ReadMoment(text).Try(out var at, out _) && at.Minute == 0) ? "小时值" : Minutes);
        if (hints.HeadingOf(Kind) is not null || facts.ContainsKey(Kind))
            return;
        // The first minute of each hour is no mean of that hour.
        if (numbered || 2 * clocks.Count(clock => GroupNumber(clock, "minute") > 0) >= Math.Max(2, clocks.Count))
            facts[Kind] = Minutes;
        else if (
            column == At
            && (all.Count > 1 || hints.Texts.Any(DailyTitleRegex().IsMatch))
            && times.Count > 0
            && hours.Count == times.Count
            && hours.TrueForAll(hour => hour == 0)
        )
            facts[Kind] = OnlyMidnights;
        else if (
            hints.Texts.SelectMany(text => PeriodWordRegex().Matches(text)).Select(found => found.Groups["period"].Value).Distinct().ToList() is [var period]
            && (period == "日" ? clocks.Count > 0 : period != "小时")
        )
            facts[Kind] = $"{TitleSays}{period}均值";
    }

    // A day of shifts runs from 8 to 7, in either order. Gives the minute at which such a column begins.
    private static int? FirstBeforeMidnight(List<int> minutes)
    {
        foreach (var rising in new[] { minutes, [.. Enumerable.Reverse(minutes)] })
            if (rising.Count > 2 && rising[^1] < rising[0] && rising.Zip(rising.Skip(1)).Count(step => step.Second < step.First) == 1)
                return rising[0];
        return null;
    }

    private static int MinuteOf(Match clock) => (GroupNumber(clock, "hour") * 60) + GroupNumber(clock, "minute");

    /// <summary>Start and kind of the period of a row; null with a fault of its cell.</summary>
    public static (DateTime Start, PeriodKind Kind)? ReadPeriod(Cells cells)
    {
        if (ReadStart(cells) is not var (start, kind))
            return null;
        if (UserInput.ToHalfWidth(cells.Text(Until)) is not { Length: > 0 } text)
            return (start, kind);
        var end =
            ClockRegex().Match(text) is { Success: true } clock && !clock.Groups["day"].Success
                ? start.AddMinutes(((MinuteOf(clock) - start.TimeOfDay.TotalMinutes + 1439) % 1440) + 1)
                : cells.Moment(Until);
        switch ((end - start)?.TotalMinutes)
        {
            case null:
                return null;
            case 0 when kind == PeriodKind.Day:
            case >= 59 and <= 60 when kind == PeriodKind.Hour:
                return (start, kind);
            case > 0 and <= 30:
                return (start, PeriodKind.Minute);
            case >= 1439 and <= 1440 when start == start.Date:
                return (start, PeriodKind.Day);
            default:
                cells.AddFault(Until, "起止时间不是分钟时段、整点小时或自然日，此类均值不能导入。");
                return null;
        }
    }

    private static (DateTime Start, PeriodKind Kind)? ReadStart(Cells cells)
    {
        var statedKind = ReadStatedKind(cells);
        var (text, clockText) = (UserInput.ToHalfWidth(cells.Text(At)), UserInput.ToHalfWidth(cells.Text(TimeOfDay)));
        if (text.Length == 0)
            cells.AddFault(At, "请填写监测时间。");
        var (day, time) = clockText.Length > 0 ? (text, clockText) : (cells.Text(Day), text);
        var isPeriodEnd = cells.Choice(TimeMeaning, [(Start, false), (End, true)], false);
        if (statedKind == PeriodKind.Minute && int.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var minute) && minute <= 1440)
            return ParseMidnight(cells, day) is { } first ? ShowAndCheckStart(cells, first.AddMinutes(minute - (isPeriodEnd ? 1 : 0)), statedKind) : null;
        if (DayOfMonth().Match(time) is { Success: true } ofMonth)
            return ParseMidnight(cells, day.EndsWith('月') ? $"{day}{ofMonth.Value}" : "") is { } date ? ShowAndCheckStart(cells, date, PeriodKind.Day) : null;
        if (ClockRegex().Match(time) is { Success: true } clock && (clock.Groups["day"].Success || clockText.Length == 0 || !UserInput.HasTimeOfDay(day)))
            return ParseMidnight(cells, clock.Groups["day"].Success ? clock.Groups["day"].Value : day) is { } midnight
                ? ReadClockTime(cells, midnight.AddDays(clock.Groups["day"].Success ? 0 : DayOffset(cells, clock)), clock, statedKind, isPeriodEnd)
                : null;
        if (cells.Moment(At, TimeOfDay) is not { } at)
            return null;
        // Midnight counts as an hour value if its time of day was written out.
        var kind =
            statedKind != default ? statedKind
            : at.TimeOfDay == TimeSpan.Zero && clockText.Length == 0 && !UserInput.HasTimeOfDay(text) ? PeriodKind.Day
            : KindOf(at);
        return CheckStartFitsKind(cells, isPeriodEnd && kind == PeriodKind.Hour ? at.AddHours(-1) : at, kind);
    }

    private static PeriodKind ReadStatedKind(Cells cells)
    {
        var typed = cells.Text(Kind);
        if (typed != OnlyMidnights && !typed.StartsWith(TitleSays, StringComparison.Ordinal))
            return cells.Choice(Kind, Kinds, default);
        var chosen =
            typed == OnlyMidnights
                ? cells.AskMeaning(Kind, typed, ["日值", "小时值"], "各行均为0点，无法判断是日均值还是0点的小时值。")
                : cells.AskMeaning(Kind, typed, ["日值", "小时值", Minutes, "都不是"], "但各行的时间与此不符。");
        if (chosen == "都不是")
            cells.AddFault(Kind, "只能导入分钟值、小时值和日值，请从平台另行导出。");
        return Kinds.FirstOrDefault(each => each.Item1 == chosen).Item2;
    }

    // The day offset of a row when the table states one day but its rows span two.
    private static int DayOffset(Cells cells, Match clock)
    {
        var typed = cells.Text(MidnightCrossing);
        if (typed.Length < 6 || ClockRegex().Match(typed[1..6]) is not { Success: true } first)
            return 0;
        var stated = cells.AskMeaning(MidnightCrossing, typed, ["日期是开头那一天", "日期是结尾那一天"], "各行时间跨过0点，但表中只有一个日期。");
        return (MinuteOf(clock) < MinuteOf(first) ? 1 : 0) - (stated == "日期是结尾那一天" ? 1 : 0);
    }

    private static (DateTime, PeriodKind)? ReadClockTime(Cells cells, DateTime midnight, Match clock, PeriodKind statedKind, bool isPeriodEnd)
    {
        var (hour, minute, second) = (GroupNumber(clock, "hour"), GroupNumber(clock, "minute"), GroupNumber(clock, "second"));
        var (at, span) = (midnight + new TimeSpan(hour, minute, second), clock.Groups["last"].Success);
        var length = ((((GroupNumber(clock, "last") - hour) * 60) + GroupNumber(clock, "lastMinute") - minute) + 1440) % 1440;
        if (at > midnight.AddDays(1) || minute > 59 || second > 59 || (span && length is not ((>= 1 and <= 30) or 59 or 60)))
        {
            cells.AddFault(At, $"“{clock.Value}”不是一个小时或几分钟的时段，请填写为2026-01-31 13:00。");
            return null;
        }
        var kind =
            statedKind != default ? statedKind
            : span && length <= 30 ? PeriodKind.Minute
            : KindOf(at);
        return ShowAndCheckStart(cells, isPeriodEnd && !span && kind == PeriodKind.Hour ? at.AddHours(-1) : at, kind);
    }

    private static PeriodKind KindOf(DateTime at) => at.Minute == 0 ? PeriodKind.Hour : PeriodKind.Minute;

    private static DateTime? ParseMidnight(Cells cells, string day)
    {
        if (UserInput.ReadDay(day).Try(out var date, out var why) && date.Year < 9999)
            return date.ToDateTime(TimeOnly.MinValue);
        cells.AddFault(At, day.Length == 0 || why is null ? $"该行未填写日期，请在原表上方填写“{Day}”。" : why.Message);
        return null;
    }

    private static (DateTime, PeriodKind)? ShowAndCheckStart(Cells cells, DateTime start, PeriodKind kind)
    {
        var shown = start.ToString(kind == PeriodKind.Day ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        if (!UserInput.ReadMoment(cells.Text(At)).Try(out var plain, out _) || plain != start)
            cells.ReportStored(At, shown, byDefault: true);
        return CheckStartFitsKind(cells, start, kind);
    }

    private static (DateTime, PeriodKind)? CheckStartFitsKind(Cells cells, DateTime start, PeriodKind kind)
    {
        if (kind == PeriodKind.Hour ? start.Minute + start.Second == 0 : kind != PeriodKind.Day || start.TimeOfDay == TimeSpan.Zero)
            return (start, kind);
        cells.AddFault(At, kind == PeriodKind.Hour ? "小时值的监测时间应为整点；十分钟、五分钟的数据请在数据类型中选分钟值。" : "日值只写日期，不写时刻。");
        return null;
    }

    // The single day or month that a text names. The date on which the table was printed is ignored.
    private static string? FindDay(string text) =>
        DateRegex()
            .Matches(PrintDateRegex().Replace(UserInput.ToHalfWidth(text), ""))
            .Select(found =>
                found.Groups["d"].Success
                    ? FormattableString.Invariant($"{GroupNumber(found, "y")}年{GroupNumber(found, "m")}月{GroupNumber(found, "d")}日")
                    : FormattableString.Invariant($"{GroupNumber(found, "y")}年{GroupNumber(found, "m")}月")
            )
            .Distinct()
            .ToList()
            is [var one]
            ? one
            : null;

    private static int GroupNumber(Match match, string name) =>
        match.Groups[name] is { Success: true } found ? int.Parse(found.ValueSpan, CultureInfo.InvariantCulture) : 0;

    private const string Date = @"[0-9]{4}[-/.年][0-9]{1,2}[-/.月][0-9]{1,2}";

    [GeneratedRegex(
        $@"^((?<day>{Date}日)\s*|(?<day>{Date})[\sT]+|(?<day>20[0-9]{{6}})\s*)?(?<hour>[0-9]{{1,2}})(:(?<minute>[0-9]{{2}})(:(?<second>[0-9]{{2}}))?)?[时点]?"
            + $@"(\s*[-~〜—–至到]\s*({Date}日?\s*)?(?<last>[0-9]{{1,2}})(:(?<lastMinute>[0-9]{{2}})(:[0-9]{{2}})?)?[时点]?)?(?<![0-9]{{11}})$"
    )]
    private static partial Regex ClockRegex();

    [GeneratedRegex(@"^[3-6][0-9]{4}(\.[0-9]+)?$")]
    private static partial Regex SerialDateRegex();

    [GeneratedRegex("(?<period>分钟|小时)|(?<![0-9])(?<period>[日月年])平?均")]
    private static partial Regex PeriodWordRegex();

    [GeneratedRegex("日均|日平均|日数据|日值|月报")]
    private static partial Regex DailyTitleRegex();

    [GeneratedRegex("^[0-9]{1,2}日$")]
    private static partial Regex DayOfMonth();

    [GeneratedRegex(
        @"(?<![0-9])(?<y>20[0-9]{2})((?<m>0[1-9]|1[0-2])(?<d>[0-3][0-9])|\s*[-/.年]\s*(?<m>1[0-2]|0?[1-9])(\s*[-/.月]\s*(?<d>[0-3]?[0-9]))?)(?![0-9])"
    )]
    private static partial Regex DateRegex();

    [GeneratedRegex(
        @"((导出|打印|下载|生成)(日期|时间|于)?|(制表|报告|填报|上报)(日期|时间))[\s:_-]*[0-9年月日/.\-]+|[0-9][0-9年月日/.\-]*\s?(导出|打印|下载|生成)(?!日期|时间|于)"
    )]
    private static partial Regex PrintDateRegex();
}
