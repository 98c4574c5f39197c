namespace Qingjian.Matters.Handbook.Loading;

/// <summary>A text split into articles.</summary>
/// <param name="Before">The lines before the first article: title, note, table of contents.</param>
/// <param name="Articles">In the order of their numbers; an article that appears twice is listed twice.</param>
/// <param name="Remarks">What was left out or could be read in two ways.</param>
internal sealed record SplitText(IReadOnlyList<string> Before, IReadOnlyList<StatuteArticle> Articles, IReadOnlyList<string> Remarks);

/// <summary>Splits the lines of a law into 条, and each into 款 and 项, under its 编, 章 and 节.</summary>
internal sealed partial class ArticleSplitter
{
    private const string Numeral = "(?:[0-9０-９]{1,4}|[零〇一二两三四五六七八九十百千]{1,8})";
    private static readonly string[] Levels = ["编", "分编", "章", "节"];

    private readonly string[] headings = ["", "", "", ""];
    private readonly List<string> preamble = [];
    private readonly List<string> skippedLines = [];
    private readonly List<Draft> drafts = [];
    private Draft? currentDraft;
    private int headingLevel = -1;

    [GeneratedRegex($"^第 ?(?<number>{Numeral}) ?条(?:之(?<inserted>[一二三四五六七八九十]{{1,3}}))?(?<blank> |$)?")]
    private static partial Regex ArticleMark { get; }

    [GeneratedRegex($"^(?:(?<mark>第{Numeral}(?<level>分编|编|章|节))(?<blank> )?(?![的所和至、第]|规定)(?<name>[^。；：，]{{0,60}})|(?<name>附 ?则))$")]
    private static partial Regex HeadingLine { get; }

    // What follows the number of an article that is merely mentioned at the beginning of a line.
    [GeneratedRegex("^(?:第.{1,4}[款项]|规定|的|所[列称指]|[、，。；和至或])")]
    private static partial Regex MentionSuffix { get; }

    [GeneratedRegex("^(?:附[件录表]?[一二三四五六七八九十0-9]{0,2}(?:[：: ].{0,60})?)$")]
    private static partial Regex Annex { get; }

    [GeneratedRegex("^(?:[-－—– ]*[0-9]{1,4}[-－—– ]*|第 ?[0-9]+ ?页.{0,12})$")]
    private static partial Regex PageNumber { get; }

    [GeneratedRegex("[。；：？！;:][”’）)》】〕\\]」]*$")]
    private static partial Regex SentenceEnd { get; }

    [GeneratedRegex(@"(?<=[^\u0021-\u007E]) | (?=[^\u0021-\u007E])")]
    private static partial Regex BlankInChinese { get; }

    [GeneratedRegex(@"[\s\p{Cc}]+")]
    private static partial Regex Blanks { get; }

    [GeneratedRegex(@"^\s*之[一二三四五六七八九十]{1,3}(\s|$)")]
    private static partial Regex InsertedSuffix { get; }

    public static SplitText Split(IEnumerable<string> lines) => new ArticleSplitter().Run(lines);

    /// <summary>第十七条之一 for 第17条之一; null for anything else.</summary>
    public static string? ParseLabel(string typed) => ArticleMark.Match(typed) is { Success: true } mark && mark.Length == typed.Length ? Label(mark) : null;

    /// <summary>Parses 17 or 十七; zero for anything that is not a number up to 9999.</summary>
    public static int ParseNumber(string written) =>
        int.TryParse(StatuteNames.ToHalfWidth(written), CultureInfo.InvariantCulture, out var digits) ? digits
        : ChineseNumber.Read(written) is { } number && number < 10_000 ? (int)number
        : 0;

    private static string Label(Match mark) =>
        $"第{ChineseNumber.Of(ParseNumber(mark.Groups["number"].Value))}条{(mark.Groups["inserted"] is { Success: true } count ? $"之{count.Value}" : "")}";

    // A web page may break the line within 第十七条之一.
    private static List<string> JoinBrokenLabels(IEnumerable<string> lines)
    {
        var joined = new List<string>();
        foreach (var line in lines)
            if (
                InsertedSuffix.IsMatch(line)
                && joined.FindLastIndex(one => one.Trim().Length > 0) is >= 0 and var at
                && ParseLabel(joined[at].Trim())?.EndsWith('条') == true
            )
                joined[at] = joined[at].TrimEnd() + line.TrimStart();
            else
                joined.Add(line);
        return joined;
    }

    private SplitText Run(IEnumerable<string> lines)
    {
        var afterBlank = true;
        foreach (var raw in JoinBrokenLabels(lines))
        {
            var text = Blanks.Replace(UserInput.Text(raw), " ").Trim();
            if (text.Length > 0 && !PageNumber.IsMatch(text))
                ReadLine(new(text, char.IsWhiteSpace(raw[0]), afterBlank));
            afterBlank = text.Length == 0;
        }
        var remarks = new List<string>();
        var mainDrafts = SelectMainText(remarks);
        if (mainDrafts is [.., var last])
            RemoveTrailingLines(last);
        var doubtfulLabels = new List<string>();
        var layout = Layout.Detect(mainDrafts);
        List<StatuteArticle> articles =
        [
            .. mainDrafts
                .Select(each => new StatuteArticle(each.Number, each.Label, each.Heading, BuildParagraphs(each, layout, doubtfulLabels)))
                .OrderBy(each => each.Number)
                .ThenBy(each => each.InsertionIndex()),
        ];
        if (doubtfulLabels.Count > 0)
            remarks.Add($"{StatuteText.FormatFirstFew([.. doubtfulLabels.Distinct()])}中有无法判断是否另起一款的换行，请对照原文核对分款。");
        if (skippedLines.Count > 0)
            remarks.Add(
                $"有{skippedLines.Count}行不属于任何一条（附件、落款或网页上的其他文字），未导入，第一行是“{string.Concat(skippedLines[0].EnumerateRunes().Take(40))}”。"
            );
        if (articles.Where(SkipsAnItem).Select(each => each.Label).ToList() is [_, ..] skipping)
            remarks.Add($"{StatuteText.FormatFirstFew(skipping)}中各项的序号不连续，请对照原文核对。");
        return new(preamble, articles, remarks);
    }

    private void ReadLine(Line line)
    {
        var midSentence = currentDraft is { Lines: [.., var last] } && !SentenceEnd.IsMatch(last.Text);
        // A note in brackets may end an article without a full stop.
        var afterNote = currentDraft is { Lines: [.., { Text: [.., '）' or ')' or '】' or '〕' or ']'] }] };
        if (ArticleMark.Match(line.Text) is { Success: true } mark && IsArticleStart(mark, line.Text[mark.Length..], midSentence, afterNote))
        {
            currentDraft = new(ParseNumber(mark.Groups["number"].Value), Label(mark), string.Join(' ', headings.Where(each => each.Length > 0)), line, []);
            drafts.Add(currentDraft);
            headingLevel = -1;
            if (line.Text.Length > mark.Length)
                currentDraft.Lines.Add(line with { Text = line.Text[mark.Length..], Lead = mark.Length });
            return;
        }
        if (drafts.Count == 0)
            preamble.Add(line.Text);
        if (HeadingLine.Match(line.Text) is { Success: true } heading && (!midSentence || afterNote || heading.Groups["blank"].Success))
        {
            headingLevel = heading.Groups["level"] is { Success: true } level ? Array.IndexOf(Levels, level.Value) : 2;
            Array.Fill(headings, "", headingLevel, Levels.Length - headingLevel);
            headings[headingLevel] = $"{heading.Groups["mark"].Value} {RemoveSpaces(heading.Groups["name"].Value)}".Trim();
            currentDraft = null;
        }
        else if (currentDraft is not null && (midSentence || !Annex.IsMatch(line.Text)))
            currentDraft.Lines.Add(line);
        else if (headingLevel >= 0 && headings[headingLevel].Length + line.Text.Length < 80 && !SentenceEnd.IsMatch(line.Text))
            headings[headingLevel] += (headings[headingLevel].Contains(' ', StringComparison.Ordinal) ? "" : " ") + RemoveSpaces(line.Text);
        else if (drafts.Count > 0)
        {
            skippedLines.Add(line.Text);
            currentDraft = null;
        }
    }

    // A wrapped line may begin with the number of an article that is only mentioned. The next number in sequence, followed by a space, always starts an
    // article.
    private bool IsArticleStart(Match mark, string rest, bool midSentence, bool afterNote)
    {
        var number = ParseNumber(mark.Groups["number"].Value);
        if (number == 0)
            return false;
        var isNextNumber = number == (drafts.Count == 0 ? 0 : drafts[^1].Number) + (mark.Groups["inserted"].Success ? 0 : 1);
        return mark.Groups["blank"].Success && rest.Length > 0
            ? isNextNumber || !midSentence
            : (!midSentence || (isNextNumber && afterNote)) && !MentionSuffix.IsMatch(rest);
    }

    // If the numbering restarts at 1, the file contains several texts, such as a decision to amend before the law, or a table of contents that lists articles.
    // The longest text is chosen.
    private List<Draft> SelectMainText(List<string> remarks)
    {
        var runs = new List<List<Draft>>();
        foreach (var draft in drafts)
            if (runs.Count == 0 || (draft.Label == "第一条" && runs[^1][0].Number == 1 && runs[^1][^1].Number > 1))
                runs.Add([draft]);
            else
                runs[^1].Add(draft);
        if (runs.Count > 1)
            remarks.Add($"文件中有{runs.Count}段均从第一条开始编号，仅导入了最长的一段，请核对名称是否相符。多部法规请分文件导入。");
        return runs.MaxBy(run => run.Sum(draft => draft.Lines.Sum(line => line.Text.Length))) ?? [];
    }

    // Text after the last full stop of the law is a signature or the footer of a web page.
    private void RemoveTrailingLines(Draft last)
    {
        var end = last.Lines.FindLastIndex(line => SentenceEnd.IsMatch(line.Text) || StatuteParagraph.ItemMark.IsMatch(line.Text));
        // The article that puts the law in force has no items, so a line that ends in a colon does not belong to it.
        if (last.Lines is [var first, ..] && first.Text.Contains("施行", StringComparison.Ordinal))
            end = last.Lines.FindLastIndex(line => line.Text.EndsWith('。'));
        if (end < 0)
            return;
        skippedLines.InsertRange(0, last.Lines.Skip(end + 1).Select(line => line.Text));
        last.Lines.RemoveRange(end + 1, last.Lines.Count - end - 1);
    }

    private static List<string> BuildParagraphs(Draft draft, Layout layout, List<string> doubtfulLabels)
    {
        var paragraphs = new List<List<string>>();
        foreach (var (at, line) in draft.Lines.Index())
        {
            var (goesOn, sure) = at == 0 ? (false, true) : layout.DetectContinuation(draft.Lines[at - 1], line);
            if (!sure)
                doubtfulLabels.Add(draft.Label);
            if (goesOn)
                paragraphs[^1].Add(line.Text);
            else
                paragraphs.Add([StatuteParagraph.ItemMark.Replace(line.Text, mark => $"（{mark.Value[1..^1]}）")]);
        }
        return paragraphs.ConvertAll(parts => BlankInChinese.Replace(string.Concat(parts), ""));
    }

    private static bool SkipsAnItem(StatuteArticle article) =>
        StatuteParagraph
            .SplitArticle(article)
            .Any(each => each.Items.Where((item, at) => ParseNumber(StatuteParagraph.ItemMark.Match(item).Value[1..^1]) != at + 1).Any());

    private static string RemoveSpaces(string text) => text.Replace(" ", "", StringComparison.Ordinal);

    /// <param name="Lead">The number of characters before the text on the line, taken up by the article number.</param>
    private sealed record Line(string Text, bool Indented, bool AfterBlank, int Lead = 0);

    private sealed record Draft(int Number, string Label, string Heading, Line First, List<Line> Lines);

    /// <summary>How a text distinguishes a new paragraph from a line that was wrapped at the margin.</summary>
    /// <param name="Width">Characters in a full line; null if each paragraph is one line.</param>
    /// <param name="Indents">Paragraphs are indented, and wrapped lines are not.</param>
    /// <param name="Spaces">Paragraphs follow an empty line, and wrapped lines do not.</param>
    private sealed record Layout(int? Width, bool Indents, bool Spaces)
    {
        public static Layout Detect(List<Draft> drafts)
        {
            var wrappedLines = drafts
                .SelectMany(draft => draft.Lines.Zip(draft.Lines.Skip(1)))
                .Where(pair => !SentenceEnd.IsMatch(pair.First.Text) && !IsItem(pair.First, pair.Second))
                .ToList();
            if (wrappedLines.Count == 0 || wrappedLines.Count * 10 < drafts.Sum(draft => draft.Lines.Count))
                return new(Width: null, Indents: false, Spaces: false);
            return new(
                wrappedLines.Select(pair => pair.First.Lead + pair.First.Text.Length).Order().ElementAt(wrappedLines.Count / 2),
                IsParagraphMarker(line => line.Indented),
                drafts.Count > 1 && IsParagraphMarker(line => line.AfterBlank) && drafts.Exists(draft => draft.Lines.Skip(1).Any(line => line.AfterBlank))
            );

            bool IsParagraphMarker(Func<Line, bool> has) =>
                drafts.Count(draft => has(draft.First)) * 10 >= drafts.Count * 9 && wrappedLines.Count(pair => has(pair.Second)) * 10 <= wrappedLines.Count;
        }

        public (bool GoesOn, bool Sure) DetectContinuation(Line last, Line line)
        {
            if (IsItem(last, line))
                return (false, true);
            if (!SentenceEnd.IsMatch(last.Text))
                return (true, Width is not null);
            if (Width is null)
                return (false, true);
            if (Indents || Spaces)
                return (Indents ? !line.Indented : !line.AfterBlank, true);
            // A sentence that ends just at the margin may end its paragraph or not.
            return last.Text[^1] is '；' or ';' ? (true, true) : (false, last.Lead + last.Text.Length < Width - 2);
        }

        // Whether the line starts an item. Neither the （二） of 第（二）项 nor the 1.5 of an amount does.
        private static bool IsItem(Line last, Line line) =>
            StatuteParagraph.ItemMark.Match(line.Text) is { Success: true } mark
                ? SentenceEnd.IsMatch(last.Text) || (last.Text[^1] is not ('第' or '、' or '至' or '和') && line.Text[mark.Length..] is not ['项' or '、', ..])
                : StatuteParagraph.LineMark.IsMatch(line.Text) && SentenceEnd.IsMatch(last.Text);
    }
}
