namespace Qingjian.Registry.Contract.Imports;

// The readers of numbers, days and choices.
public sealed partial class Cells
{
    /// <summary>The code before the first blank: a choice reads 4417 生物质能发电. What begins with no code stays whole.</summary>
    public string Code(string title) =>
        Text(title) is var text && text.Split([' ', '　'], 2) is [{ Length: > 0 } first, _] && char.IsAsciiLetterOrDigit(first[0]) ? first : text;

    /// <summary>Degrees; those of a list in minutes and seconds become decimal.</summary>
    public double? Degrees(string title)
    {
        if (Optional(title) is not { } text)
            return null;
        if (!UserInput.ReadDegrees(text).Try(out var degrees, out var why))
        {
            MarkUnreadable(title, why.Message);
            return null;
        }
        ReportFigure(title, degrees.ToString(CultureInfo.InvariantCulture));
        return degrees;
    }

    /// <summary>A number, see <see cref="UserInput.ReadNumber"/>, in the unit that the title of the column names; null when the cell is empty or
    /// wrong.</summary>
    public decimal? Number(string title)
    {
        if (Optional(title) is not { } text)
            return null;
        var unit = Amounts.ExtractUnit(title);
        if (!(unit.Length > 0 ? Amounts.Read(text, unit) : UserInput.ReadNumber(StripCounter(title, text))).Try(out var number, out var why))
        {
            MarkUnreadable(title, why.Message);
            return null;
        }
        ReportFigure(title, FormatPlain(number), unit);
        return number;
    }

    /// <summary>A percentage. A number below the plausible minimum is taken for a share that lost its percent sign, and the row is handed back.</summary>
    /// <param name="title">Column.</param>
    /// <param name="min">The smallest plausible percentage, apart from zero.</param>
    public decimal? Percent(string title, decimal min)
    {
        if (Number(title) is not { } number)
            return null;
        if (number > 0 && number < min && !Text(title).Contains('%', StringComparison.Ordinal))
            AddFault(title, $"“{Text(title)}”不到{min}%，可能是表格软件去掉了百分号，请核对是否应为{UserInput.TrimZeros(number * 100)}。");
        return number;
    }

    /// <summary>A limit, which may be written as a range or with its unit; null when the cell is empty or wrong.</summary>
    public Bounds? Bounds(string title)
    {
        if (Optional(title) is not { } text)
            return null;
        if (text == "不得检出")
        {
            ReportStored(title, "0", "不得检出记为限值0。");
            return new(Lower: null, 0, "");
        }
        if (TwoLimits().Match(UserInput.ToHalfWidth(text)) is { Success: true } two)
        {
            var both = two.Groups["limit"].Captures.Select(limit => two.Groups["sign"].Value + limit.Value + two.Groups["unit"].Value).ToList();
            if (AskMeaning(title, text, both, "有两个限值，括号中的另有适用条件，如水温不高于12℃。") is not { } chosen)
                return null;
            text = chosen;
        }
        if (!UserInput.ReadBounds(text).Try(out var bounds, out var why))
        {
            MarkUnreadable(title, why.Message);
            return null;
        }
        ReportFigure(title, bounds.FormatFigures(), bounds.Unit);
        return bounds;
    }

    /// <summary>A whole number below a million.</summary>
    public int? ReadInteger(string title)
    {
        if (Number(title) is not { } number)
            return null;
        if (number == decimal.Truncate(number) && Math.Abs(number) < 1_000_000)
            return (int)number;
        AddFault(title, $"“{Text(title)}”应为整数。");
        return null;
    }

    /// <summary>A day, see <see cref="UserInput.ReadDay"/>.</summary>
    public DateOnly? Day(string title)
    {
        if (Optional(title) is not { } text)
            return null;
        if (!UserInput.ReadDay(text).Try(out var day, out var why))
        {
            MarkUnreadable(title, why.Message);
            return null;
        }
        ReportTime(title, text, day.ToDateTime(TimeOnly.MinValue), withClock: false);
        return day;
    }

    /// <summary>A moment of Beijing's clock, see <see cref="UserInput.ReadMoment(string)"/>.</summary>
    public DateTime? Moment(string title) => Optional(title) is { } text ? Moment(title, text, UserInput.ReadMoment(text), UserInput.HasTimeOfDay(text)) : null;

    /// <summary>A moment whose day and time may stand in two columns, in either order; an hour may stand there alone.</summary>
    /// <param name="title">Column of the day, or of both.</param>
    /// <param name="beside">Column of the time; often empty.</param>
    public DateTime? Moment(string title, string beside)
    {
        var (one, other) = (Text(title), Text(beside));
        return other.Length == 0 ? Moment(title) : Moment(title, $"{one} {other}", UserInput.ReadMoment(one, other), withClock: true);
    }

    /// <summary>A moment whose day was put together from several columns.</summary>
    /// <param name="title">Column that shows it.</param>
    /// <param name="day">The whole day.</param>
    /// <param name="beside">Column of the time; may be empty.</param>
    public DateTime? MomentOn(string title, string day, string beside) =>
        Optional(beside) is { } time
            ? Moment(title, Text(title), UserInput.ReadMoment(day, time), withClock: true)
            : Moment(title, Text(title), UserInput.ReadMoment(day), withClock: false);

    /// <summary>A last day; words meaning “indefinitely” give null.</summary>
    public DateOnly? LastDay(string title, DateOnly? first = null) => IsForGood(ParseTerm(title)?.Last ?? Text(title)) ? null : EndOfTerm(title, first);

    /// <summary>The first day of a term that stands whole in one cell, such as 2023-06-30至2028-06-29; null for any other cell.</summary>
    public DateOnly? StartOfTerm(string title) => ParseTerm(title)?.First;

    /// <summary>The day by which something is to be done: as <see cref="EndOfTerm"/>, also 2023年6月底前, 2023年底 or 30日内.</summary>
    /// <param name="title">Column.</param>
    /// <param name="setOn">Day on which the term was set, where the row has one.</param>
    /// <param name="allowsWords">A term that names no day, such as 立行立改, gives null without a fault.</param>
    public DateOnly? Deadline(string title, DateOnly? setOn, bool allowsWords = false)
    {
        var text = UserInput.ToHalfWidth(Text(title));
        if (text.Length == 0 || UserInput.ReadDay(text).Try(out _, out _))
            return Day(title);
        var dueGroups = Due().Match(text).Groups;
        var (when, count) = (dueGroups["when"].Value, dueGroups["count"].Success ? (int?)ChineseNumber.Read(dueGroups["count"].Value) : null);
        count ??= int.TryParse(dueGroups["count"].Value, CultureInfo.InvariantCulture, out var figure) ? figure : null;
        var due =
            UserInput.ReadDay(when).Try(out var day, out _) ? day
            : UserInput.ReadEndOfMonth(dueGroups["year"].Success ? $"{dueGroups["year"].Value}年12月" : when) is { } end ? end
            : setOn is not { Year: < 9000 } start ? null
            : count is { } days ? start.AddDays(days)
            : UserInput.ReadMonths(when) is { } months ? start.AddMonths(months)
            : ParseTerm(title) is { } term && UserInput.ReadDay(term.Last).Try(out day, out _) ? day
            : (DateOnly?)null;
        if (due is { } last)
            ReportStored(title, last.ToString("O", CultureInfo.InvariantCulture), "按期限的最后一天。");
        else if (!InWords().IsMatch(text))
            return Day(title);
        else if (!allowsWords)
            MarkUnreadable(title, $"“{Text(title)}”未注明具体日期，请填写最后一天，如2026-06-30。");
        return due;
    }

    /// <summary>The last day of a term, written as a day, as its month (2029年11月) or as the length of the term (3年).</summary>
    /// <param name="title">Column.</param>
    /// <param name="first">First day of the term, where the row has one.</param>
    public DateOnly? EndOfTerm(string title, DateOnly? first)
    {
        var text = Text(title);
        if (ParseTerm(title) is { } term && UserInput.ReadDay(term.Last).Try(out var last, out _))
        {
            if (last < term.First)
                MarkUnreadable(title, $"“{text}”的止日早于起日，请核对。");
            return ReportDay(last, "取该段期间的最后一天。");
        }
        if (UserInput.ReadEndOfMonth(text) is { } end)
            return ReportDay(end, "仅填写到月，按该月的最后一天。");
        if (UserInput.ReadMonths(text) is not { } months)
            return Day(title);
        if (first is { Year: < 9000 } start)
            return ReportDay(start.AddMonths(months).AddDays(-1), $"自起始日期起算{text}。");
        MarkUnreadable(title, $"没有起始日期，无法计算“{text}”的截止日期。请填写起始日期，或写成2026-01-31。");
        return null;

        DateOnly ReportDay(DateOnly day, string why)
        {
            ReportStored(title, day.ToString("O", CultureInfo.InvariantCulture), why);
            return day;
        }
    }

    /// <summary>Yes or no, see <see cref="UserInput.Flag(string, string)"/>; empty is no. The sender is asked about any other word.</summary>
    public bool Flag(string title)
    {
        var text = Optional(title) ?? (AsTyped(title) == "无" ? "无" : "");
        if (text.Length == 0)
            return false;
        if (UserInput.Flag(text, title) is not { } yes)
            return AskChoice(title, text, YesNo, "无法判断是“是”还是“否”。") == "是";
        ReportStored(title, yes ? "是" : "否");
        return yes;
    }

    /// <summary>One of the named choices, see <see cref="UserInput.MatchChoice{T}"/>; the default when empty. The sender is asked about an unclear word. Of
    /// several words for one value, the first is the one that the pages show.</summary>
    public T Choice<T>(string title, IReadOnlyList<(string Word, T Value)> choices, T otherwise)
    {
        ArgumentNullException.ThrowIfNull(choices);
        // 无 may be a choice.
        var text = Optional(title) ?? choices.Select(choice => choice.Word).FirstOrDefault(word => word == UserInput.Text(row.Cells[GetColumnIndex(title)]));
        if (text is null || MatchChoice(title, text, choices) is not (>= 0 and var at))
            return otherwise;
        var shown = choices.First(choice => EqualityComparer<T>.Default.Equals(choice.Value, choices[at].Value)).Word;
        if (UserInput.NameKey(shown) != UserInput.NameKey(text))
            ReportStored(title, shown);
        return choices[at].Value;
    }

    /// <summary>Some of the named choices, with 、 between them; each is read as <see cref="Choice{T}"/> reads one.</summary>
    public IReadOnlyList<string> ReadChoices(string title, IReadOnlyList<string> choices) =>
        ReadChoices(title, [.. choices.Select(choice => (choice, choice))]);

    /// <summary>Reads several choices, where more than one word may mean the same choice.</summary>
    public IReadOnlyList<string> ReadChoices(string title, IReadOnlyList<(string Word, string Value)> words)
    {
        var choices = words.Select(each => each.Word);
        // A choice may have 、 in its own name.
        var choicesWithSeparator = choices.Where(choice => Separators.Any(choice.Contains) && Text(title).Contains(choice, StringComparison.Ordinal)).ToList();
        var typed = choicesWithSeparator
            .Aggregate(Text(title), (rest, choice) => rest.Replace(choice, "、", StringComparison.Ordinal))
            .Split(Separators, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Concat(choicesWithSeparator)
            .ToList();
        var places = typed.ConvertAll(text => MatchChoice(title, text, words));
        List<string> chosen = [.. places.Where(at => at >= 0).Select(at => words[at].Value).Distinct()];
        if (!places.Contains(-1) && !chosen.SequenceEqual(typed))
            ReportStored(title, string.Join('、', chosen));
        return chosen;
    }

    /// <summary>A measured value as it was reported, see <see cref="UserInput.ReadMeasuredValue"/>; null when the cell is empty or wrong.</summary>
    public MeasuredValue? Reading(string title)
    {
        if (Optional(title) is not { } text)
            return null;
        if (!UserInput.ReadMeasuredValue(text).Try(out var read, out var why))
        {
            MarkUnreadable(title, why.Message);
            return null;
        }
        ReportFigure(title, read.InChinese(), read.Unit);
        return read;
    }

    /// <summary>A measured value as one number in the unit of its factor: half the detection limit for what is below it, the end of the range for what is
    /// above. Null when the cell is empty, wrong, or names no number.</summary>
    /// <param name="title">Column.</param>
    /// <param name="unit">Unit wanted.</param>
    /// <param name="ratio">What a value in the first unit is multiplied by to be in the second; null when the two cannot be compared.</param>
    /// <param name="beside">Unit of a value that stands without one.</param>
    public decimal? ReadMeasured(string title, string unit, Func<string, string, decimal?> ratio, string beside = "")
    {
        ArgumentNullException.ThrowIfNull(ratio);
        if (Reading(title) is not { } read)
            return null;
        if (read.Value is not { } number)
        {
            ReportStored(title, "没有数值", $"{read.InChinese()}不参与计算。");
            return null;
        }
        var typed = UnitText.Normalise(read.Unit.Length > 0 ? read.Unit : beside);
        if ((typed.Length == 0 || typed == unit ? 1 : ratio(typed, unit)) is not { } factor || Math.Abs(number) > MaxPlausible)
        {
            MarkUnreadable(
                title,
                Math.Abs(number) > MaxPlausible ? "数值过大，请核对。" : $"单位{UnitText.Format(typed)}不能换算为该因子的单位{UnitText.Format(unit)}，请核对。"
            );
            return null;
        }
        var value = factor == 1 && read.Bound != Bound.Below ? number : UserInput.TrimZeros(number * factor / (read.Bound == Bound.Below ? 2 : 1));
        ReportFigure(
            title,
            FormatPlain(factor != 1 && Math.Abs(value) > 0.001m ? decimal.Round(value, 9) : value),
            unit.Length > 0 ? UnitText.Format(unit) : "",
            DescribeBound(read.Bound)
        );
        return value;
    }

    /// <summary>How a value below the detection limit or above the range becomes one number; null for any other.</summary>
    public static string? DescribeBound(Bound bound) =>
        bound switch
        {
            Bound.Below => "低于检出限，按一半记。",
            Bound.Above => "高于测量范围，按该数值记录，实际值更高。",
            _ => null,
        };

    /// <summary><see cref="ReportStored"/> for a figure, unless the cell is the same figure in another notation: 1,200.0 or 1200 t for 1200.</summary>
    /// <param name="title">Column.</param>
    /// <param name="figure">As the pages will show it.</param>
    /// <param name="unit">Its unit, or empty.</param>
    /// <param name="why">One short sentence, where the step is not plain.</param>
    public void ReportFigure(string title, string figure, string unit = "", string? why = null)
    {
        var cell = UserInput.Text(row.Cells[GetColumnIndex(title)]);
        var same =
            cell == figure
            || (
                Printed().Match(cell) is { Success: true } printed
                && UserInput.ReadNumber(printed.Groups["number"].Value).Try(out var number, out _)
                && FormatPlain(number) == figure
            );
        ReportStored(title, same && why is null ? cell : $"{figure} {unit}".Trim(), why);
    }

    private const decimal MaxPlausible = 1_000_000_000_000_000m;
    private const int LongestWord = 30;
    private const int MaxButtons = 8;

    private static readonly char[] Separators = ['、', ',', '，', ';', '；', '/', '\n'];

    private static string FormatPlain(decimal number) => UserInput.TrimZeros(number).ToString(CultureInfo.InvariantCulture);

    // Removes the counting word from a number: 5台 in the column 数量, and 30天 in the column 天数.
    private static string StripCounter(string title, string text) =>
        Counted().Match(text) is { Success: true } counted
        && (counted.Groups["piece"].Success || title.Contains(counted.Groups["word"].Value, StringComparison.Ordinal))
            ? counted.Groups["number"].Value
            : text;

    private static bool IsForGood(string text) => text is "长期" or "永久" or "长期有效" or "无固定期限" or "至今" or "今";

    private (DateOnly First, string Last)? ParseTerm(string title)
    {
        var text = UserInput.ToHalfWidth(Text(title)).TrimStart('自', '从').TrimEnd('。', '止');
        for (var at = 6; at < Math.Min(text.Length, 30); at++)
            if (
                text[at] is '至' or '到' or '~' or '〜' or '—' or '–' or '-'
                && UserInput.ReadDay(text[..at].TrimEnd(' ', '起', ',')).Try(out var first, out _)
                && text[(at + 1)..].Trim('—', '-', ' ') is var last
                && (IsForGood(last) || UserInput.ReadDay(last).Try(out _, out _))
            )
                return (first, last);
        return null;
    }

    private bool HasLostDigits(string title, string text) =>
        CodeText.IsInExponentForm(text, isCode: true)
        && !columns[GetColumnIndex(title)].Measured
        && CodeText.IsInExponentForm(text, CodeTitle().IsMatch(title));

    private DateTime? Moment(string title, string text, Outcome<DateTime> read, bool withClock)
    {
        if (!read.Try(out var at, out var why))
        {
            MarkUnreadable(title, why.Message);
            return null;
        }
        ReportTime(title, text, at, withClock);
        return at;
    }

    // Reports the stored time unless only the notation differs: 2026/3/1 9:00 equals 2026-03-01 09:00, but 24:00, 下午3点 and 46082 are reported.
    private void ReportTime(string title, string text, DateTime at, bool withClock)
    {
        var form =
            at.Second > 0 ? "yyyy-MM-dd HH:mm:ss"
            : withClock ? "yyyy-MM-dd HH:mm"
            : "yyyy-MM-dd";
        var shown = at.ToString(form, CultureInfo.InvariantCulture);
        if (ToDigits(text) != ToDigits(shown))
            ReportStored(title, shown);

        static string ToDigits(string time) => string.Concat(Digits().Matches(time).Select(run => run.Value.PadLeft(2, '0'))).PadRight(14, '0');
    }

    private int MatchChoice<T>(string title, string text, IReadOnlyList<(string Word, T Value)> choices)
    {
        var match = UserInput.MatchChoice(text, choices);
        if (match.At >= 0)
            return match.At;
        var near = match.Near.Select(at => choices[at]).ToList();
        // A few choices are shown as buttons and keep their order. With many, the choices that the word resembles come first, and those that it negates last.
        var many = choices.DistinctBy(choice => choice.Value).Count() > MaxButtons;
        List<string> options =
        [
            .. choices
                .DistinctBy(choice => choice.Value)
                .OrderBy(choice => many && near.Exists(one => EqualityComparer<T>.Default.Equals(one.Value, choice.Value)) == match.Turned)
                .Select(choice => choice.Word),
        ];
        var why =
            near.Count == 0 ? "不在选项中。"
            : match.Turned ? $"与“{near[0].Word}”相比，否定或限定性的文字不同。"
            : $"与{string.Concat(near.Take(3).Select(one => $"“{one.Word}”"))}相近，但不相同。";
        return AskChoice(title, text, options, why) is { } chosen ? choices.Select(choice => choice.Word).ToList().IndexOf(chosen) : -1;
    }

    // A whole sentence is in the wrong column, so it is a fault and not a word to settle for all rows.
    private string? AskChoice(string title, string text, IReadOnlyList<string> options, string why)
    {
        if (text.Length <= LongestWord && options.Count > 0)
            return AskMeaning(title, text, options, why);
        MarkUnreadable(title, $"“{text}”不在选项中，应为{string.Join('、', options)}之一。");
        return null;
    }

    [GeneratedRegex(@"^(?<number>-?[0-9][0-9,.]*)\s*(%|°|(?![eExXL万千亿])\p{L}.*)?$")]
    private static partial Regex Printed();

    [GeneratedRegex(@"^(?<number>[0-9,.]+)\s*((?<piece>[台个件套辆次人家名项条])|(?<word>天|日|小时|分|年|月))$")]
    private static partial Regex Counted();

    [GeneratedRegex(@"^(?<sign>≤?)\s*(?<limit>[0-9]+(\.[0-9]+)?)\s*\(\s*(?<limit>[0-9]+(\.[0-9]+)?)\s*\)\s*(?<unit>\p{L}.{0,15})?$")]
    private static partial Regex TwoLimits();

    // A duty that continues afterwards has no day.
    [GeneratedRegex(
        @"^(?:立[行即知][立整]改,?)?(?:于|限于?|截[至止]到?)?(?<when>(?<year>[0-9]{4})年?年[底末内]|(?<count>[0-9]{1,3}|[一二两三四五六七八九十]{1,3})[日天](?=[之以]?内)|.+?)"
            + "[之以]?[前内]?(?:完成整改|整改完成|整改到位|完成)?[,;、]?(?:并?(?:长期坚持|持续推进))?。?$"
    )]
    private static partial Regex Due();

    [GeneratedRegex("^[^0-9]+$|[前内底末]|季度|半年|工作日|坚持")]
    private static partial Regex InWords();

    [GeneratedRegex("码|号|电话|手机|MN")]
    private static partial Regex CodeTitle();

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();
}
