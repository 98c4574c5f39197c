using Qingjian.Matters.Handbook;

namespace Qingjian.Matters.Drafting.Checking;

/// <summary>Looks a citation up: the law must be in force on the day and have the article with its 款 and 项, and the model must have been shown that
/// article.</summary>
internal sealed class CitationCheck(Statutes statutes, AnswerSources sources)
{
    private const int MaxExcerptLength = 400;

    /// <returns>The result, and the words of those places that were found.</returns>
    public (LookedUp Result, List<SourceText> Words) Check(CitedLaw cited)
    {
        if (cited.Places.Count == 0)
            return (
                sources.Articles.FirstOrDefault(each => each.Law.Id == cited.Law) is { } shown
                    ? new(MentionKind.Article, Found: true, shown.Law.Title, Excerpt: null, shown.Path)
                    : new(MentionKind.Article, Found: false, CheckInForce(cited.Law) ?? $"未向模型提供《{cited.Law}》的条文。"),
                []
            );
        var places = cited.Places.Select(CheckPlace).ToList();
        var faulty = places.FindAll(each => each.Fault is not null);
        var reported = faulty.Count > 0 ? faulty : places;
        var says = faulty.Count > 0 ? string.Concat(faulty.Select(each => each.Fault).Distinct()) : string.Join('、', places.Select(each => each.Words!.Label));
        var words = reported[0].Words;
        var excerpt = words?.Text.Length > MaxExcerptLength ? $"{words.Text[..MaxExcerptLength]}……" : words?.Text;
        return (new(MentionKind.Article, faulty.Count == 0, says, excerpt, words?.Path), [.. places.Except(faulty).Select(each => each.Words!)]);
    }

    private (string? Fault, SourceText? Words) CheckPlace(CitedLaw.Place cited)
    {
        var place = cited.Citation;
        if (place.Law.Length == 0)
            return ("未注明法规名称。", null);
        if (place.Article == 0)
            return ("无法识别所引条文。", null);
        var shown = sources.Articles.FirstOrDefault(each => each.Law.Id == place.Law && IsCited(each.Article));
        if ((shown?.Law ?? statutes.FindVersion(place.Law, sources.Day)) is not { } law)
            return (CheckInForce(place.Law), null);
        var number = $"第{place.Article}条{(cited.Inserted > 0 ? $"之{ChineseNumber.Of(cited.Inserted)}" : "")}";
        if (law.Articles.FirstOrDefault(IsCited) is not { } article)
            return (law.Whole ? $"《{law.Id}》没有{number}。" : $"系统中的《{law.Id}》是节选，其中没有{number}。", null);
        var wholeArticle = new ShownArticle(law, article).Source();
        var part = $"{(place.Paragraph is { } paragraph ? $"第{paragraph}款" : "")}{(place.Item is { } item ? $"第{item}项" : "")}";
        if (Passage.Find(place, law, article) is not { } passage)
            return ($"{wholeArticle.Label}中未找到{part}。", wholeArticle);
        return (
            shown is null ? $"{wholeArticle.Label}确实存在，但未提供给模型，请对照原文。" : null,
            new(wholeArticle.Label + part, string.Join('\n', passage.Lines), wholeArticle.Path)
        );

        bool IsCited(StatuteArticle each) => each.Number == place.Article && each.InsertionIndex() == cited.Inserted;
    }

    private string? CheckInForce(string law)
    {
        var (versions, day) = (statutes.Versions(law).ToList(), BeijingTime.InChinese(sources.Day));
        return versions.Count == 0 ? $"已导入的法规和所给的材料中没有《{law}》。"
            : versions.Exists(each => each.HoldsOn(sources.Day)) ? null
            : versions.Find(each => each.InForceFrom > sources.Day) is { } later
                ? $"系统中的《{law}》自{BeijingTime.InChinese(later.InForceFrom)}起施行，{day}尚未施行。"
            : $"《{law}》施行至{BeijingTime.InChinese(versions[^1].InForceUntil!.Value)}，{day}已经失效。";
    }
}
