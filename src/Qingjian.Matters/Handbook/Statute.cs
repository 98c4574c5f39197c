using Qingjian.Judgement.Limits;

namespace Qingjian.Matters.Handbook;

/// <summary>One version of a law, word for word, or the limits of a standard.</summary>
/// <param name="Id">Its short name, by which it is cited.</param>
/// <param name="Names">Other names by which it is cited.</param>
/// <param name="InForceUntil">Last day; null while the law is in force.</param>
/// <param name="RepealedBy">The article that ended it.</param>
/// <param name="Whole">False for an excerpt (节选).</param>
internal sealed record Statute(
    string Id,
    string Title,
    IReadOnlyList<string> Names,
    string Issuer,
    string Document,
    DateOnly InForceFrom,
    DateOnly? InForceUntil,
    string? RepealedBy,
    [property: TrustWord] string Trust,
    string Origin,
    bool Whole,
    IReadOnlyList<StatuteArticle> Articles
)
{
    public bool HoldsOn(DateOnly day) => InForceFrom <= day && !(InForceUntil < day);

    /// <summary>Finds the article with this number, ignoring articles inserted after it (之一).</summary>
    public StatuteArticle? FindArticle(int number) => Articles.FirstOrDefault(each => each.Number == number && each.InsertionIndex() == 0);

    /// <summary>The limits of a standard, one entry for each of its categories.</summary>
    public static Statute FromStandard(LimitStandard standard, Func<string, string> nameOfFactor, string? changeNote = null)
    {
        var rule = standard.Rule;
        var days = standard.InForceNew == standard.InForceExisting ? "" : $"现有企业自{BeijingTime.InChinese(standard.InForceExisting)}起执行";
        var heading = standard.Authority == LimitAuthority.Policy ? "政策要求，排污许可证载明的才有约束力" : days;
        return new(
            rule.Id,
            rule.Title,
            [],
            rule.Issuer,
            rule.Document,
            rule.InForceFrom,
            rule.InForceUntil,
            null,
            rule.Trust.Word(),
            changeNote is null ? "本系统判定超标所用的限值表" : $"本系统判定超标所用的限值表。{changeNote}",
            Whole: false,
            [.. standard.Categories.Select(category => new StatuteArticle(null, FormatLabel(category), heading, [.. category.InWords(nameOfFactor)]))]
        );
    }

    private static string FormatLabel(LimitCategory category) =>
        category.ForExisting is { } existing && !category.Name.Contains(existing ? "现有" : "新建", StringComparison.Ordinal)
            ? $"{category.Name}（{(existing ? "现有" : "新建")}）"
            : category.Name;
}

/// <param name="Number">Of an article; null for a table of limits.</param>
/// <param name="Label">第十七条, or the category of a table.</param>
/// <param name="Heading">Chapter and section.</param>
/// <param name="Paragraphs">款 and 项, or lines of a table.</param>
internal sealed record StatuteArticle(int? Number, string Label, string Heading, IReadOnlyList<string> Paragraphs)
{
    /// <summary>2 for 第十七条之二; zero for an ordinary article.</summary>
    public int InsertionIndex() => Label.Split('之') is [_, var count] ? (int)(ChineseNumber.Read(count) ?? 0) : 0;

    /// <summary>Merges two lists of articles in order; a newer article replaces the older one. An article that was pasted alone keeps its chapter.</summary>
    public static List<StatuteArticle> Merge(IEnumerable<StatuteArticle> older, IEnumerable<StatuteArticle> newer) =>
        [
            .. older
                .Concat(newer)
                .GroupBy(each => each.Label, (_, same) => same.Last().Heading.Length > 0 ? same.Last() : same.Last() with { Heading = same.First().Heading })
                .OrderBy(each => each.Number)
                .ThenBy(each => each.InsertionIndex()),
        ];
}
