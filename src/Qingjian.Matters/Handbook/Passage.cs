using Qingjian.Judgement.Causes;

namespace Qingjian.Matters.Handbook;

/// <summary>款 with its 项.</summary>
/// <param name="Lead">Its words before the first item.</param>
/// <param name="Items">Each with its number, （一）, and with the numbered lines (目) below it.</param>
internal sealed partial record StatuteParagraph(string Lead, IReadOnlyList<string> Items)
{
    [GeneratedRegex("^[（(][一二三四五六七八九十]+[）)]")]
    public static partial Regex ItemMark { get; }

    [GeneratedRegex(@"^(?:[0-9０-９]{1,2}[.．、](?![0-9])|[（(][0-9]{1,2}[）)])")]
    public static partial Regex LineMark { get; }

    /// <summary>The paragraphs of an article.</summary>
    public static IReadOnlyList<StatuteParagraph> SplitArticle(StatuteArticle article)
    {
        var all = new List<(string Lead, List<string> Items)>();
        foreach (var line in article.Paragraphs)
            if (all.Count > 0 && ItemMark.IsMatch(line))
                all[^1].Items.Add(line);
            else if (all.Count > 0 && all[^1].Items is { Count: > 0 } items && LineMark.IsMatch(line))
                items[^1] += line;
            else
                all.Add((line, []));
        return [.. all.Select(each => new StatuteParagraph(each.Lead, each.Items))];
    }
}

/// <summary>The part of a law that a citation refers to.</summary>
/// <param name="Place">The citation.</param>
/// <param name="Text">The version of the law.</param>
/// <param name="Article">The whole article.</param>
/// <param name="Lines">The article or the paragraph with its items; for an item, the lead of its paragraph and that item alone.</param>
internal sealed record Passage(Citation Place, Statute Text, StatuteArticle Article, IReadOnlyList<string> Lines)
{
    /// <summary>The lines as one quotation, with …… where items are passed over.</summary>
    public string Words { get; init; } = string.Concat(Lines);

    /// <summary>Finds the cited passage; null if the article has no such paragraph or item.</summary>
    public static Passage? Find(Citation place, Statute text, StatuteArticle article)
    {
        if (place is { Paragraph: null, Item: null })
            return new(place, text, article, article.Paragraphs);
        if (FindParagraph(place, StatuteParagraph.SplitArticle(article)) is not { } paragraph)
            return null;
        if (place.Item is not { } item)
            return new(place, text, article, [paragraph.Lead, .. paragraph.Items]);
        if (paragraph.Items.ElementAtOrDefault(item - 1) is not { } words)
            return null;
        return new(place, text, article, [paragraph.Lead, words])
        {
            Words = $"{paragraph.Lead}{(item > 1 ? "……" : "")}{words}{(item < paragraph.Items.Count ? "……" : "")}",
        };
    }

    /// <summary>An item that is cited without its paragraph belongs to the only paragraph that has items.</summary>
    public static StatuteParagraph? FindParagraph(Citation place, IReadOnlyList<StatuteParagraph> paragraphs) =>
        place.Paragraph is { } number ? paragraphs.ElementAtOrDefault(number - 1)
        : paragraphs.Where(each => each.Items.Count > 0).ToList() is [var only] ? only
        : null;
}
