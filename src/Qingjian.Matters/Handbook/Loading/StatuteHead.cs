namespace Qingjian.Matters.Handbook.Loading;

/// <summary>The details that a law's own text gives: title, issuer, note and dates.</summary>
/// <param name="Titled">Whether the title was found in the text; otherwise the file name is used.</param>
/// <param name="Note">题注: the line in brackets below the title.</param>
/// <param name="Changed">The last day on which, by the note, it was passed, published or amended.</param>
/// <param name="Stated">The latest day on which, according to the note or the last articles, the law comes into force.</param>
/// <param name="Ends">Whether one of the last articles says when the law comes into force.</param>
internal sealed partial record StatuteHead(string Title, bool Titled, string Issuer, string Note, DateOnly? Changed, DateOnly? Stated, bool Ends)
{
    public const int LongestNote = 1000;

    // An amendment comes into force within about a year.
    private const int MaxDaysUntilInForce = 400;
    private const string Digits = "[0-9〇○零一二三四五六七八九十]";

    [GeneratedRegex("^[^：:。；0-9]{2,90}(?:法|法典|条例|规定|决定|细则|解释|规则)(?:[（(][^（(]{2,12}[）)])?$")]
    private static partial Regex TitleLine { get; }

    [GeneratedRegex($"[（(](?<note>{Digits}{{4}}年.{{4,980}}?(?:通过|公布|发布|修正|修订|修改|施行|批准|号))[）)]")]
    private static partial Regex NoteLine { get; }

    [GeneratedRegex($"(?<year>{Digits}{{4}})年(?<month>{Digits}{{1,2}})月(?<day>{Digits}{{1,3}})日(?<start>起?(?:施行|实施))?")]
    private static partial Regex DatePattern { get; }

    [GeneratedRegex("日(?:中华人民共和国)?(?:(?<who>[^0-9第]{0,20})第.{1,3}届(?<who>[^0-9第]{0,10}人民代表大会(?:常务委员会)?)|(?<who>[^0-9第]{2,20}?)令?第)")]
    private static partial Regex IssuerPattern { get; }

    // Where one step of the note ends and the next begins.
    [GeneratedRegex("(?<=通过|公布|发布|修正|修订|批准)(?=根据|自?[0-9]{4}年)")]
    private static partial Regex StepBoundary { get; }

    public static StatuteHead Of(SplitText read, string fileName)
    {
        var lines = read.Before.Select(line => string.Concat(line.Where(sign => !char.IsWhiteSpace(sign)))).Take(200).ToList();
        var noteAt = lines.FindIndex(line => line is ['（' or '(', ..] && DatePattern.Match(line) is { Success: true, Index: 1 });
        var note = noteAt < 0 ? "" : StepBoundary.Replace(NoteLine.Match(string.Concat(lines.Skip(noteAt).Take(40))).Groups["note"].Value, " ");
        var linesAboveNote = noteAt >= 0 ? lines[..noteAt] : [.. lines.TakeWhile(line => line is not ['第', '一', '编' or '章', ..])];
        var titleAt = linesAboveNote.FindLastIndex(line => TitleLine.IsMatch(StatuteNames.StripBrackets(line)));
        var title = titleAt < 0 ? Path.GetFileNameWithoutExtension(fileName).Split('_')[0] : StatuteNames.StripBrackets(lines[titleAt]);
        // A long title takes up two or three lines at the very top.
        if (titleAt is 1 or 2 && lines.Take(titleAt).All(line => line.Length is >= 6 and <= 40 && !TitleLine.IsMatch(line) && IsPlain(line)))
            title = string.Concat(lines.Take(titleAt)) + title;
        var closingText = string.Concat(read.Articles.TakeLast(3).SelectMany(each => each.Paragraphs.Take(1)));
        var days = FindDates(note);
        return new(
            title.Length == 0 ? "未命名" : title[..Math.Min(title.Length, 100)],
            titleAt >= 0,
            string.Concat(IssuerPattern.Match(note).Groups["who"].Captures.Select(each => each.Value)),
            note,
            days.Where(each => !each.Start).Max(each => (DateOnly?)each.Day),
            days.Concat(FindDates(closingText)).Where(each => each.Start).Max(each => (DateOnly?)each.Day),
            closingText.Contains("施行", StringComparison.Ordinal) || closingText.Contains("起实施", StringComparison.Ordinal)
        );

        static bool IsPlain(string line) => line.All(sign => char.IsLetter(sign) || sign == '、') && line[^1] is not ('令' or '号' or '告' or '库' or '网');
    }

    /// <summary>Infers the first day of this wording, if possible. The last article of an amended law still gives the day of the first wording, so that day
    /// counts only if nothing has been amended since.</summary>
    /// <param name="knownFirstDays">First days of the versions that the program knows of.</param>
    public (DateOnly? Day, string? Remark) InferFirstDay(IReadOnlyList<DateOnly> knownFirstDays)
    {
        if (Stated is { } stated && (Changed is null ? !knownFirstDays.Any(day => day > stated) : stated >= Changed))
            return (stated, Changed is null ? "文件没有题注，施行日期取自最后几条。该法规如果修改过，请改成最后一次修改的施行日期。" : null);
        return
            Changed is { } changed
            && knownFirstDays.Where(day => day >= changed && day <= changed.AddDays(MaxDaysUntilInForce)).Distinct().ToList() is [var only]
            ? (only, $"文件未写明{BeijingTime.InChinese(changed)}的文本的施行日期。施行日期按系统中已有的记载填为{BeijingTime.InChinese(only)}，请核对。")
            : (null, null);
    }

    private static List<(DateOnly Day, bool Start)> FindDates(string text)
    {
        var days = new List<(DateOnly, bool)>();
        foreach (Match match in DatePattern.Matches(StatuteNames.ToHalfWidth(text)))
        {
            var (year, month, day) = (ReadNumber("year"), ReadNumber("month"), ReadNumber("day"));
            if (year is >= 1949 and <= 2200 && month is >= 1 and <= 12 && day >= 1 && day <= DateTime.DaysInMonth(year, month))
                days.Add((new(year, month, day), match.Groups["start"].Success));

            int ReadNumber(string name) => ArticleSplitter.ParseNumber(match.Groups[name].Value);
        }
        return days;
    }
}
