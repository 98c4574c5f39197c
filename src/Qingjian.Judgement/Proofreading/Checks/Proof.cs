using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Proofreading.Reading;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>One paper while it is checked: what the checks look at, and what they have found so far.</summary>
internal sealed class Proof(PaperScan scan, PaperReading reading, Rulebook book, IStatuteShelf shelf, string division, DateOnly today)
{
    public const string PenaltyLaw = "行政处罚法";
    public const string PenaltyRules = "生态环境行政处罚办法";
    public const string FillInHint = "请在“读出的内容”中补上";
    private const int LongestSentence = 70;

    private readonly List<PaperFinding> findings = [];
    private readonly List<UncheckedPoint> uncheckedPoints = [];
    private readonly List<string> compared = [];

    public PaperScan Scan => scan;
    public FlatText Text => scan.Text;
    public PaperReading Reading => reading;
    public Rulebook Book => book;
    public IStatuteShelf Shelf => shelf;
    public string Division => division;
    public bool IsDecision => reading.Kind == CheckedKind.Decision;

    /// <summary>The day whose law the paper must comply with. An undated paper counts as a draft of today, unless it is cut off or its last date is over a year
    /// old.</summary>
    public DateOnly Day =>
        reading.SignedOn ?? (scan.Days.All.MaxBy(each => each.Value)?.Value is { } last && (scan.BreaksOff || last < today.AddYears(-1)) ? last : today);

    /// <summary>The catalogue as it is known today, since its rows carry their own days.</summary>
    public CauseCatalogue Catalogue { get; } = book.Causes(today).ForDivision(division);

    public DeadlineTable Limits => book.DeadlinesOn(Day)!;

    /// <summary>Whether the loaded text of the 行政处罚法 was in force on the day of the paper. The earlier version had other articles and periods.</summary>
    public bool UnderPresentProcedure => shelf.Has(new(PenaltyLaw, 1, Paragraph: null, Item: null), Day) == true;

    public static string FormatYuan(Money amount) => $"{amount.InFigures()}元";

    public void Add(PaperFinding finding)
    {
        if (!findings.Exists(other => (other.Code, other.Says) == (finding.Code, finding.Says)))
            findings.Add(finding);
    }

    public void AddUnchecked(string what, string why) => uncheckedPoints.Add(new(what, why));

    public void AddCompared(string what) => compared.Add(what);

    /// <summary>Reports that the paper lacks something, unless its text breaks off before the end.</summary>
    public void AddMissing(PaperFinding finding, int at, string what)
    {
        if (!scan.BreaksOff)
            Add(finding with { Gap = new(Text.ToOriginalPosition(at), $"此处缺{what}") });
    }

    /// <summary>Where these fields of the reading stand in the text.</summary>
    public List<TextStretch> Marks(params string[] fields) =>
        [.. fields.Select(scan.PlaceOf).OfType<(int Start, int End)>().Select(place => Text.ToOriginalStretch(place.Start, place.End))];

    /// <summary>Where the paper cites these articles, apart from quoting them.</summary>
    public List<TextStretch> Marks(IEnumerable<Citation> places) =>
        [
            .. places
                .Select(place => scan.Cited.LastOrDefault(each => each.Places.Contains(place)))
                .OfType<CitedPlaces>()
                .Distinct()
                .Select(each => Text.ToOriginalStretch(each.Start, each.End)),
        ];

    public List<TextStretch> Marks(DateOnly? day) => [.. scan.Days.All.Where(each => each.Value == day).Take(1).Select(Mark)];

    public TextStretch Mark<T>(TextMatch<T> found) => Text.ToOriginalStretch(found.Start, found.End);

    /// <summary>Quotes an article as worded on a day, shortened to the sentence or clause that contains the focus word, or else to the cited item.</summary>
    public QuotedArticle Quote(Citation place, string? focus = null, DateOnly? on = null)
    {
        var words = shelf.FindWording(place, on ?? Day);
        var sought = focus ?? (place.Item is { } item ? $"（{ChineseNumber.Of(item)}）" : null);
        if (words is null || sought is null || words.IndexOf(sought, StringComparison.Ordinal) is not (>= 0 and var at))
            return new(place.InChinese(), words);
        var (start, end) = focus is null ? (at, words.Length) : FindClauseAround(words, at, "。；：");
        if (focus is not null && end - start > LongestSentence)
            (start, end) = FindClauseAround(words, at, "。；：，");
        return new(place.InChinese(), $"{(start > 0 ? "……" : "")}{words[start..end]}{(end < words.Length ? "……" : "")}");

        static (int Start, int End) FindClauseAround(string words, int at, string stops) =>
            (words.AsSpan(0, at).LastIndexOfAny(stops) + 1, words.AsSpan(at).IndexOfAny(stops) is >= 0 and var stop ? at + stop + 1 : words.Length);
    }

    public QuotedArticle Quote(string article, string? focus = null) => Quote(Citation.ParseFirst(article)!, focus);

    /// <summary>The first article on which a time of the deadline table rests.</summary>
    public Citation? SourceOf(DeadlineRule rule) =>
        shelf.CitedIn(new FlatText(rule.Source).Plain).SelectMany(each => each.Places).FirstOrDefault(place => place.Law.Length > 0);

    public QuotedArticle Quote(DeadlineRule rule, string? focus = null) => SourceOf(rule) is { } place ? Quote(place, focus) : new(rule.Source, Words: null);

    public PaperReport Report() =>
        new(
            [.. findings.OrderBy(finding => finding.Grade)],
            [.. uncheckedPoints.Distinct()],
            [.. compared.Distinct().Where(what => !uncheckedPoints.Exists(point => point.What == what))]
        );
}
