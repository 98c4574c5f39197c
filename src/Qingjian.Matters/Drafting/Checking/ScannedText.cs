using Qingjian.Matters.Handbook;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Drafting.Checking;

/// <summary>A text with what it mentions. Answers and their sources are read in the same way. Each character belongs to one mention at most, so the 8 of a
/// date confirms no eight days.</summary>
internal sealed partial class ScannedText
{
    /// <summary>Stands in <see cref="Rest"/> for the characters that have been read.</summary>
    public const char TakenMarker = '\u0001';

    private readonly PlainText plain;
    private readonly List<Mention> mentions = [];

    public ScannedText(string text, Statutes statutes)
    {
        Visible = VisibleText.Clean(text);
        plain = PlainText.Of(Visible);
        Rest = Plain = plain.Text.Replace('條', '条').Replace('項', '项').Replace('萬', '万').Replace('億', '亿').Replace('〜', '~');
        Add(CitedLaw.FindAll(Rest, statutes));
        Add(NumberedReference.Matches(Rest).Select(match => new Mention(MentionKind.Number, match.Index, match.Index + match.Length)));
        Add(MentionedNames.FindPlaceholders(Rest));
        Add(MentionedTime.FindDates(Rest));
        Add(MentionedTime.FindClockTimes(Rest));
        Add(MentionedTime.FindRelativeTimes(Rest));
        Add(MentionedAmount.FindAll(Rest));
    }

    /// <summary>The text as it is shown.</summary>
    public string Visible { get; }

    /// <summary>With half-width signs; all positions count in this text.</summary>
    public string Plain { get; }

    /// <summary>The text with the characters of all mentions blanked out.</summary>
    public string Rest { get; private set; }

    public IReadOnlyList<Mention> Mentions => mentions;

    public string this[Mention mention] => Plain[mention.Start..mention.End];

    public void Add(IEnumerable<Mention> found)
    {
        var rest = Rest.ToCharArray();
        foreach (var mention in found.Where(each => !rest.AsSpan(each.Start..each.End).Contains(TakenMarker)))
        {
            mentions.Add(mention);
            rest.AsSpan(mention.Start..mention.End).Fill(TakenMarker);
        }
        Rest = new(rest);
    }

    /// <summary>The range of a mention in <see cref="Visible"/>.</summary>
    public (int Start, int Length) VisibleRange(Mention mention) => plain.ToTypedRange(mention.Start, mention.End);

    /// <summary>The mention, widened on both sides up to one of these characters.</summary>
    public Mention WidenTo(Mention mention, string ends) =>
        new(
            mention.Kind,
            Plain.AsSpan(0, mention.Start).LastIndexOfAny(ends) + 1,
            Plain.AsSpan(mention.End).IndexOfAny(ends) is >= 0 and var ahead ? mention.End + ahead : Plain.Length
        );

    /// <summary>The words around a mention, for a reader who wants to see what it is said of.</summary>
    public string Excerpt(Mention mention)
    {
        const int around = 60;
        var sentence = WidenTo(mention, "。;\n");
        var (from, to) = (Math.Max(sentence.Start, mention.Start - around), Math.Min(sentence.End, mention.End + around));
        var (start, length) = plain.ToTypedRange(from, to);
        return $"{(from > sentence.Start ? "……" : "")}{Visible.Substring(start, length)}{(to < sentence.End ? "……" : "")}";
    }

    // Document numbers, numbers of decrees, standards, and codes such as DA001, HW08 or a credit code. Also the parts of a law that no citation can name.
    [GeneratedRegex(
        @"(?:(?![的了据照见号和及与为以于是录书]|报告|(?<=报)告)[\u4e00-\u9fffA-Z]|\([\u4e00-\u9fff]{1,4}\)){0,10}[〔\[【(](?:19|20)[0-9]{2}[〕\]】)][\u4e00-\u9fffA-Z0-9-]{1,16}?号"
            + "|(?:国务院|主席|部)?令第?[0-9零〇一二三四五六七八九十百]{1,8}号"
            + @"|(?<![A-Za-z0-9])(?:GB|HJ|DB ?[0-9]{2,4}|CJ|NY|JJ[GF])(?:/[TZ]?)? ?[0-9]+(?:\.[0-9]+)?(?: ?-+ ?[0-9]{2,4})?"
            + @"|(?<![A-Za-z0-9./])(?!PH|COD|RMB|CNY)(?:[0-9]{6,}[A-Z][A-Z0-9]{3,}|[A-Z]+-?[0-9][A-Z0-9]*)(?:[-.][A-Z0-9]+)*(?![a-z0-9])"
            + @"|第(?:[0-9一二三四五六七八九十]{1,3}[目节章编]|[\p{No}\p{Nl}]{1,4}[条款项])|(?<=\x01)\([一二三四五六七八九十]{1,3}\)"
            + "|(?<![0-9-])[0-9]{3}-[0-9]{3}-[0-9]{2}(?![0-9])"
    )]
    private static partial Regex NumberedReference { get; }
}
