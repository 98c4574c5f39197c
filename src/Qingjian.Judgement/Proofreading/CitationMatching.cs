using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading;

/// <summary>Compares a place as a paper cites it with one of the catalogue. Papers leave out paragraphs and items that the catalogue names.</summary>
internal static class CitationMatching
{
    public static bool SameArticle(this Citation one, Citation other) => one.Law == other.Law && one.Article == other.Article;

    /// <summary>Whether two citations name the same article and do not contradict each other in paragraph or item. An item without a paragraph is taken to be
    /// in the first.</summary>
    public static bool Agrees(this Citation one, Citation other) =>
        one.SameArticle(other) && AreCompatible(ParagraphOf(one), ParagraphOf(other)) && AreCompatible(one.Item, other.Item);

    /// <summary>《大气污染防治法》第一百零八条第一项.</summary>
    public static string InChinese(this Citation place) => $"《{place.Law}》{FormatNumbers(place)}";

    public static string InChinese(this IEnumerable<Citation> places) =>
        string.Join('、', places.Distinct().GroupBy(place => place.Law).Select(law => $"《{law.Key}》{string.Join('、', law.Select(FormatNumbers))}"));

    public static IReadOnlyList<Citation> ParsePlaces(string? written) => [.. (written ?? "").Split('；').SelectMany(part => Citation.Parse(part) ?? [])];

    private static string FormatNumbers(Citation place) =>
        $"{FormatPart(place.Article, '条')}{FormatPart(place.Paragraph, '款')}{FormatPart(place.Item, '项')}";

    private static int? ParagraphOf(Citation place) => place.Paragraph ?? (place.Item is null ? null : 1);

    private static bool AreCompatible(int? one, int? other) => one is null || other is null || one == other;

    private static string FormatPart(int? number, char level) => number is { } given ? $"第{ChineseNumber.Of(given)}{level}" : "";
}
