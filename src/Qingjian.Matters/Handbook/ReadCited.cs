using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook.Changes;

namespace Qingjian.Matters.Handbook;

/// <summary>The words of a citation, for a form that shows the article beside what is entered.</summary>
internal static class ReadCited
{
    private const int MaxCitationLength = 500;

    /// <param name="Articles">One for each article that is cited, in the order of the citation.</param>
    internal sealed record Answer(IReadOnlyList<Article> Articles);

    /// <param name="Law">Its short name.</param>
    /// <param name="InForceFrom">First day of the version; null if no version is loaded.</param>
    /// <param name="Lines">The whole article; empty where it is not loaded.</param>
    /// <param name="Note">Why there are no words, why they do not apply, or which cited part the article lacks.</param>
    internal sealed record Article(string Law, string Title, int Number, string Label, DateOnly? InForceFrom, IReadOnlyList<Line> Lines, string? Note);

    /// <param name="Paragraph">款, from 1.</param>
    /// <param name="Item">项; null for the lead of the paragraph.</param>
    /// <param name="Cited">Whether the citation refers to this line.</param>
    internal sealed record Line(int Paragraph, int? Item, string Text, bool Cited);

    /// <param name="cite">As 生态环境法典第1175条第1款第8项、第2款.</param>
    /// <param name="day">The day whose wording is wanted; today unless given.</param>
    public static Outcome<Answer> Handle(string? cite, DateOnly? day, Statutes statutes, TimeProvider clock)
    {
        if (cite is not { Length: <= MaxCitationLength } || Citation.Parse(cite) is not { } places)
            return Refusal.OfField("citation-unread", "cite", "请将条款填写为“水污染防治法第83条第2项”的格式。");
        var wordingDay = day ?? BeijingTime.DayOf(clock.GetUtcNow());
        return new Answer([.. places.GroupBy(place => (place.Law, place.Article), (_, same) => BuildArticle([.. same], wordingDay, statutes))]);
    }

    private static Article BuildArticle(List<Citation> places, DateOnly day, Statutes statutes)
    {
        var (law, number) = (places[0].Law, places[0].Article);
        var text = statutes.FindVersion(law, day);
        var paragraphs = text?.FindArticle(number) is { } article ? StatuteParagraph.SplitArticle(article) : [];
        var lines = new List<Line>();
        foreach (var (at, paragraph) in paragraphs.Index())
        {
            var paragraphCitations = places.FindAll(place =>
                place is { Paragraph: null, Item: null } || ReferenceEquals(Passage.FindParagraph(place, paragraphs), paragraph)
            );
            lines.Add(new(at + 1, Item: null, paragraph.Lead, paragraphCitations.Count > 0));
            lines.AddRange(
                paragraph.Items.Select((words, item) => new Line(at + 1, item + 1, words, paragraphCitations.Exists(one => (one.Item ?? item + 1) == item + 1)))
            );
        }
        var (result, says) = new CauseCheck(statutes, day).CheckCitation(string.Join('；', places), fine: null, day);
        var whole = new Citation(statutes.NameOf(law), number, Paragraph: null, Item: null);
        var note =
            statutes.Changes.OfType<LawStop>().FirstOrDefault(each => each.HoldsOn(day) && each.Touches(whole)) is { } stop ? $"{stop.Describe()}。"
            : result == TextAgreement.Agrees ? null
            : result == TextAgreement.NotLoaded ? "该条的原文尚未导入。法制人员可以在“法规全文”页导入。"
            : says;
        return new(whole.Law, statutes.TitleOf(law), number, $"第{ChineseNumber.Of(number)}条", text?.InForceFrom, lines, note);
    }
}
