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
    public IReadOnlyList<Block> Into(IReadOnlyList<Block> blocks, Case caseFile, bool punishing)
    {
        var (paper, quoted) = (blocks.ToList(), new HashSet<Citation>());
        var all = $"违反了{CaseText.Article(caseFile.Joined(law.Violated))}";
        foreach (var one in caseFile.Violations())
        {
            if (law.Violated(one) is not { } duty)
                continue;
            var basis = Basis(one);
            var day = Statutes.DayFor(one.ActTo, basis?.ValidFrom, basis?.ValidTo);
            var dutyDay = one.Law is { NamesEarlierDuty: true } choice && !choice.NamesLaterLaw() ? one.ActTo : day;
            var broken = Before(paper, 0, [$"违反了{CaseText.Article(duty)}", all], duty, dutyDay, quoted);
            if (!punishing || basis is null || broken < 0)
                continue;
            foreach (var cited in basis.Terms().Further.Select(each => each.Article).OfType<string>().Prepend(basis.PenaltyLaw).Distinct())
                Before(paper, broken, [CaseText.Article(cited)], cited, day, quoted);
            foreach (var daily in caseFile.Daily?.Basis.Split('；', StringSplitOptions.RemoveEmptyEntries) ?? [])
                Before(paper, broken, [CaseText.Article(daily)], daily, one.ActTo, quoted);
        }
        return paper;
    }

    /// <summary>Inserts the quotations and the full titles of laws into a paper that has no case.</summary>
    /// <param name="blocks">The paper.</param>
    /// <param name="duty">The article that was broken.</param>
    /// <param name="penalty">The article that punishes it.</param>
    /// <param name="day">The day on which the quoted wording was in force.</param>
    /// <param name="dutyDay">The day for the duty, where an earlier law sets it.</param>
    public IReadOnlyList<Block> Into(IReadOnlyList<Block> blocks, string duty, string penalty, DateOnly day, DateOnly? dutyDay = null)
    {
        var (paper, quoted) = (blocks.ToList(), new HashSet<Citation>());
        Before(paper, 0, [$"违反了{CaseText.Article(duty)}"], duty, dutyDay ?? day, quoted);
        Before(paper, 0, [$"依据{CaseText.Article(penalty)}"], penalty, day, quoted);
        return FullTitles.Into(paper, Titles([duty, penalty]));
    }

    /// <summary>The chosen basis; before one is chosen, the ordinary tier of the presumed catalogue row, if there is exactly one and it names the duty. Null
    /// otherwise.</summary>
    public LawCandidate? Basis(Violation one) =>
        law.Basis(one)?.Chosen ?? (law.Presumed(one) is [{ LawArticle.Length: > 0 } row] ? LawCandidate.Of(row, row.Basis.Tiers[0], one.ActTo) : null);

    /// <summary>The paper with the full title of each law that is cited or loaded, and of each emission standard that held during the acts.</summary>
    public IReadOnlyList<Block> Titled(IReadOnlyList<Block> blocks, Case caseFile) =>
        FullTitles.OfStandards(
            FullTitles.Into(blocks, Titles(caseFile.Violations().SelectMany(one => new[] { law.Violated(one), Basis(one)?.PenaltyLaw }))),
            caseFile.Violations().SelectMany(one => book.StandardsOn(one.ActTo)).Select(each => (each.Rule.Id, each.Rule.Title)).Distinct()
        );

    private IEnumerable<(string Name, string Title)> Titles(IEnumerable<string?> cited) =>
        cited
            .OfType<string>()
            .SelectMany(Places)
            .Select(place => (place.Law, statutes.TitleOf(place.Law)))
            .Concat(statutes.All.Select(each => (each.Id, each.Title)))
            .Distinct();

    // Inserts quotations before the first paragraph that contains a mark. Returns that paragraph's new index; negative if there is none.
    private int Before(List<Block> paper, int from, string[] marks, string cited, DateOnly day, HashSet<Citation> quoted)
    {
        var at = paper.FindIndex(from, block => block is Paragraph line && Marked(line.Text));
        if (at < 0)
            return at;
        var quotes = Places(cited)
            .Where(quoted.Add)
            .Select(place => statutes.Read(place, day))
            .OfType<Passage>()
            .GroupBy(passage => (passage.Place.Law, passage.Place.Article), (_, ofArticle) => Quote([.. ofArticle]))
            .ToList();
        paper.InsertRange(at, quotes);
        return at + quotes.Count;

        bool Marked(string text) => !text.Contains(Says, StringComparison.Ordinal) && marks.Any(text.Contains);
    }

    private static IEnumerable<Citation> Places(string cited) => cited.Split('；').SelectMany(part => Citation.Read(part) ?? []);

    // Some texts of laws were published with an ASCII colon before their items.
    private static string WideColons(string words) => Regex.Replace(words, @"(?<=\p{IsCJKUnifiedIdeographs}):", "：");

    // Later passages of the same article are introduced by their 款 and 项 alone.
    private static Paragraph Quote(List<Passage> passages) =>
        new(
            string.Concat(
                passages.Select(
                    (passage, at) =>
                    {
                        var place = CaseText.Article(passage.Place.ToString());
                        return $"{(at == 0 ? place : place[(place.LastIndexOf('条') + 1)..])}{Says}{WideColons(passage.Words)}”";
                    }
                )
            )
        );
}
