using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>Quotes in a paper the violated article and the penalty article, where the text of the law is available.</summary>
internal sealed class Quotation(Statutes statutes, CaseLaw law, Rulebook book)
{
    /// <summary>The marker between the name of an article and its quoted text.</summary>
    public const string Says = "规定：“";

    /// <summary>Returns the paper with the text of each article inserted before the paragraph that relies on it.</summary>
    /// <param name="blocks">The paper.</param>
    /// <param name="caseFile">Its case.</param>
    /// <param name="punishing">The paper imposes or proposes a penalty, so the penalty articles are quoted too.</param>
    public IReadOnlyList<Block> InsertQuotes(IReadOnlyList<Block> blocks, Case caseFile, bool punishing)
    {
        var (paper, quoted) = (blocks.ToList(), new HashSet<Citation>());
        var allDuties = $"违反了{CaseText.FormatArticle(caseFile.JoinDistinct(law.FindViolatedDuty))}";
        foreach (var one in caseFile.Violations())
        {
            if (law.FindViolatedDuty(one) is not { } duty)
                continue;
            var basis = FindBasis(one);
            var day = Statutes.DayFor(one.ActTo, basis?.ValidFrom, basis?.ValidTo);
            var dutyDay = one.Law is { NamesEarlierDuty: true } choice && !choice.NamesLaterLaw() ? one.ActTo : day;
            var breachIndex = InsertQuotesBefore(paper, 0, [$"违反了{CaseText.FormatArticle(duty)}", allDuties], duty, dutyDay, quoted);
            if (!punishing || basis is null || breachIndex < 0)
                continue;
            foreach (var cited in basis.GetTier().Further.Select(each => each.Article).OfType<string>().Prepend(basis.PenaltyLaw).Distinct())
                InsertQuotesBefore(paper, breachIndex, [CaseText.FormatArticle(cited)], cited, day, quoted);
            foreach (var daily in caseFile.Daily?.Basis.Split('；', StringSplitOptions.RemoveEmptyEntries) ?? [])
                InsertQuotesBefore(paper, breachIndex, [CaseText.FormatArticle(daily)], daily, one.ActTo, quoted);
        }
        return paper;
    }

    /// <summary>Inserts the quotations and the full titles of laws into a paper that has no case.</summary>
    /// <param name="blocks">The paper.</param>
    /// <param name="duty">The article that was broken.</param>
    /// <param name="penalty">The article that punishes it.</param>
    /// <param name="day">The day on which the quoted wording was in force.</param>
    /// <param name="dutyDay">The day for the duty, where an earlier law sets it.</param>
    public IReadOnlyList<Block> InsertQuotes(IReadOnlyList<Block> blocks, string duty, string penalty, DateOnly day, DateOnly? dutyDay = null)
    {
        var (paper, quoted) = (blocks.ToList(), new HashSet<Citation>());
        InsertQuotesBefore(paper, 0, [$"违反了{CaseText.FormatArticle(duty)}"], duty, dutyDay ?? day, quoted);
        InsertQuotesBefore(paper, 0, [$"依据{CaseText.FormatArticle(penalty)}"], penalty, day, quoted);
        return FullTitles.ExpandLaws(paper, ListTitles([duty, penalty]));
    }

    /// <summary>The chosen basis; before one is chosen, the ordinary tier of the presumed catalogue row, if there is exactly one and it names the duty. Null
    /// otherwise.</summary>
    public LawCandidate? FindBasis(Violation one) =>
        law.RefreshBasis(one)?.Chosen
        ?? (law.ListPresumedRows(one) is [{ LawArticle.Length: > 0 } row] ? LawCandidate.Of(row, row.Basis.Tiers[0], one.ActTo) : null);

    /// <summary>The paper with the full title of each law that is cited or loaded, and of each emission standard that held during the acts.</summary>
    public IReadOnlyList<Block> ExpandTitles(IReadOnlyList<Block> blocks, Case caseFile) =>
        FullTitles.ExpandStandards(
            FullTitles.ExpandLaws(blocks, ListTitles(caseFile.Violations().SelectMany(one => new[] { law.FindViolatedDuty(one), FindBasis(one)?.PenaltyLaw }))),
            caseFile.Violations().SelectMany(one => book.StandardsOn(one.ActTo)).Select(each => (each.Rule.Id, each.Rule.Title)).Distinct()
        );

    private IEnumerable<(string Name, string Title)> ListTitles(IEnumerable<string?> cited) =>
        cited
            .OfType<string>()
            .SelectMany(ParseCitations)
            .Select(place => (place.Law, statutes.TitleOf(place.Law)))
            .Concat(statutes.All.Select(each => (each.Id, each.Title)))
            .Distinct();

    // Inserts quotations before the first paragraph that contains a mark. Returns that paragraph's new index; negative if there is none.
    private int InsertQuotesBefore(List<Block> paper, int from, string[] marks, string cited, DateOnly day, HashSet<Citation> quoted)
    {
        var at = paper.FindIndex(from, block => block is Paragraph line && HasMark(line.Text));
        if (at < 0)
            return at;
        var quotes = ParseCitations(cited)
            .Where(quoted.Add)
            .Select(place => statutes.Read(place, day))
            .OfType<Passage>()
            .GroupBy(passage => (passage.Place.Law, passage.Place.Article), (_, ofArticle) => BuildQuote([.. ofArticle]))
            .ToList();
        paper.InsertRange(at, quotes);
        return at + quotes.Count;

        bool HasMark(string text) => !text.Contains(Says, StringComparison.Ordinal) && marks.Any(text.Contains);
    }

    private static IEnumerable<Citation> ParseCitations(string cited) => cited.Split('；').SelectMany(part => Citation.Parse(part) ?? []);

    // Some texts of laws were published with an ASCII colon before their items.
    private static string WidenColons(string words) => Regex.Replace(words, @"(?<=\p{IsCJKUnifiedIdeographs}):", "：");

    // Later passages of the same article are introduced by their 款 and 项 alone.
    private static Paragraph BuildQuote(List<Passage> passages) =>
        new(
            string.Concat(
                passages.Select(
                    (passage, at) =>
                    {
                        var place = CaseText.FormatArticle(passage.Place.ToString());
                        return $"{(at == 0 ? place : place[(place.LastIndexOf('条') + 1)..])}{Says}{WidenColons(passage.Words)}”";
                    }
                )
            )
        );
}
