using System.Text.Json.Serialization;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Measurements;

namespace Qingjian.Matters.Handbook;

/// <summary>One version of a law, word for word, or the limits of a standard.</summary>
/// <param name="Id">Its short name, by which it is cited.</param>
/// <param name="Names">Other names by which it is cited; for a standard, the words by which it is found.</param>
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
    /// <summary>Says which days or articles the legal desk has entered as suspended or repealed.</summary>
    public IReadOnlyList<string> Notices { get; init; } = [];

    /// <summary>The limits are those of a policy, which bind only where a permit states them.</summary>
    public bool IsPolicy { get; init; }

    /// <summary>When a text that the bureau loaded was confirmed.</summary>
    [JsonIgnore]
    public DateTimeOffset ConfirmedAt { get; init; }

    public bool HoldsOn(DateOnly day) => InForceFrom <= day && !(InForceUntil < day);

    /// <summary>Finds the article with this number, ignoring articles inserted after it (之一).</summary>
    public StatuteArticle? FindArticle(int number) => Articles.FirstOrDefault(each => each.Number == number && each.InsertionIndex() == 0);

    /// <summary>The limits of a standard, one entry for each of its categories.</summary>
    public static Statute FromStandard(LimitStandard standard, Rulebook book, DateOnly day)
    {
        var days = standard.InForceNew == standard.InForceExisting ? "" : $"现有企业自{BeijingTime.InChinese(standard.InForceExisting)}起执行";
        var (isPolicy, changes) = (standard.Authority == LimitAuthority.Policy, book.ChangesSince(standard.Rule).Where(change => !change.Replaced).ToList());
        var tables =
            from category in standard.Categories
            let lines = category.InWords(code => book.FactorOn(code, day)?.Name ?? code, UnitText.Format)
            select new StatuteArticle(Number: null, FormatLabel(category), HeadingOf(category), [.. lines]);
        return FromTables(standard.Rule.Id, standard.Rule, book, [.. tables]) with { IsPolicy = isPolicy };

        string HeadingOf(LimitCategory category) =>
            isPolicy ? "政策要求，排污许可证载明的才有约束力"
            : category.Name.Contains("修改单", StringComparison.Ordinal) ? DescribeAmendment(category, changes)
            // A table for some units alone, or for special areas, has days of its own, which the law files do not record.
            : category.ForExisting is not null || category.Name.Contains("特别", StringComparison.Ordinal) ? ""
            : days;
    }

    /// <summary>The limits of a noise standard as one table, whose heading is the file's note.</summary>
    public static Statute FromNoiseStandard(NoiseStandard standard, Rulebook book)
    {
        var lines = standard.Zones.Select(zone => $"{zone.Name}：噪声昼间 {zone.Daytime} 分贝，夜间 {zone.Night} 分贝");
        return FromTables(standard.Rule.Document, standard.Rule, book, [new(Number: null, standard.Rule.Clause, standard.Rule.Note ?? "", [.. lines])]);
    }

    private static Statute FromTables(string id, Rule rule, Rulebook book, IReadOnlyList<StatuteArticle> tables) =>
        new(
            id,
            rule.Title,
            book.ListSearchWords(id),
            rule.Issuer,
            rule.Document,
            rule.InForceFrom,
            rule.InForceUntil,
            RepealedBy: null,
            rule.Trust.Word(),
            book.DescribeChanges(rule) is { } changes ? $"本系统判定超标所用的限值表。{changes}" : "本系统判定超标所用的限值表",
            Whole: false,
            tables
        );

    // The days of the standard itself do not hold for a table of its amendment. Where no single day is recorded, the opening words of its note give them.
    private static string DescribeAmendment(LimitCategory category, List<StandardChange> changes) =>
        changes.SelectMany(change => change.Moves).FirstOrDefault(move => move.To == category.Name) is { } move
            ? $"修改单自{BeijingTime.InChinese(move.Since)}起执行"
        : changes is [var only] ? only.Text.Split('：', '。', '（')[0]
        : "实施日期以修改单为准";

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
