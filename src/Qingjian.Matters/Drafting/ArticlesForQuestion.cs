using Qingjian.Judgement.Causes;
using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Handbook;

namespace Qingjian.Matters.Drafting;

/// <summary>Chooses the articles that the model is shown for a question: those that it cites, those of the causes that it describes, and those that have
/// its words. Only what is in force on the day is chosen.</summary>
internal static partial class ArticlesForQuestion
{
    private const int MaxArticles = 10;
    private const int MaxCauses = 2;
    private const int MaxCharacters = 9000;

    // An article that matches a smaller share of the question's words is taken to be about something else.
    private const double MinWordShare = 0.12;

    private static readonly (string Said, string Written)[] ColloquialTerms =
    [
        ("第一次|头一次|首次|首违", "初次违法"),
        ("不处?罚(?!款)|免罚", "不予行政处罚"),
        ("签字", "签名"),
        ("(?:上网)?公示", "公开"),
        ("交(?:罚款|钱)", "缴纳罚款"),
        ("马上|立马", "及时"),
        ("(?:几|多少)天[之以]?内", "日内"),
        ("打官司|告到法院", "提起诉讼"),
        ("滞纳金", "加处罚款"),
        ("老板", "负责人"),
    ];

    /// <returns>The articles, and those that would fit but are not loaded or not in force.</returns>
    public static (List<ShownArticle> Articles, List<string> Absent) Find(string question, DateOnly day, Statutes statutes, CauseCatalogue causes)
    {
        var asked = new ScannedText(question, statutes);
        var words = QuestionWords
            .Replace(ColloquialTerms.Aggregate(asked.Plain, (text, one) => Regex.Replace(text, one.Said, $" {one.Written} ")), " ")
            .ToLowerInvariant();
        var byWords = SearchStatutes
            .ScoreArticles(words, [.. statutes.All.Where(text => text.HoldsOn(day))], day, statutes, [])
            .Articles.Where(each => each.Words >= MinWordShare)
            // Limits the articles per law, so that detailed rules on the matter do not crowd out the one article of the higher law.
            .GroupBy(each => each.Hit.Law)
            .SelectMany(law => law.OrderByDescending(each => each.Words).Take(MaxArticles / 2))
            .OrderByDescending(each => each.Words)
            .Take(MaxArticles)
            .Select(each => new ShownArticle(statutes.FindVersion(each.Hit.Law, day)!, each.Hit.Article))
            .ToList();
        var describedCauses = causes.Search(words, "", day).Where(hit => hit.Sure || PenaltyQuestion.IsMatch(question)).Take(MaxCauses);
        var citedArticles = asked
            .Mentions.OfType<CitedLaw>()
            .SelectMany(cited => cited.Places.Select(place => place.Citation))
            .Concat(describedCauses.SelectMany(hit => Citation.Parse(hit.Row.PenaltyArticle) ?? []))
            .Where(place => place is { Law.Length: > 0, Article: > 0 })
            .Select(place => (Label: $"{place.Law}第{place.Article}条", Article: FindWholeArticle(place, day, statutes)))
            .ToList();
        var (all, letters) = (citedArticles.Select(each => each.Article).OfType<ShownArticle>().Concat(byWords).DistinctBy(each => each.Label), 0);
        return (
            [.. all.Take(MaxArticles).TakeWhile(each => (letters += each.Source().Text.Length) <= MaxCharacters)],
            [.. citedArticles.Where(each => each.Article is null).Select(each => each.Label).Distinct().Take(MaxArticles)]
        );
    }

    /// <summary>The whole article in which a place lies; null where its wording of that day is not loaded.</summary>
    public static ShownArticle? FindWholeArticle(Citation place, DateOnly day, Statutes statutes) =>
        statutes.FindVersion(place.Law, day) is { } law && law.FindArticle(place.Article) is { } article ? new(law, article) : null;

    [GeneratedRegex(
        "请问|(?:应该|应当|该)?(?:怎么样?|怎样|如何)(?:处罚|处理|罚|办)?|什么(?:情况下?|时候)?|哪[一几]?[些个条种]?|多[少久长](?:时间|天|钱)?|几[天个年]|(.)不\\1|有没有|是否|可以|需要|必须|我们|一[家个]|[吗呢啊了的]"
    )]
    private static partial Regex QuestionWords { get; }

    [GeneratedRegex("(?:怎么|怎样|如何|能|该)(?:处?罚|处理)|罚款?多少|违不违法|违法吗|什么责任|什么后果|哪一?条")]
    private static partial Regex PenaltyQuestion { get; }
}
