using Qingjian.Matters.Handbook;

namespace Qingjian.Matters.Drafting.Checking;

/// <summary>Looks up each article, quotation, amount, time, name and number of an answer in what the model was shown. It checks only that they occur there, not
/// that the answer says the right thing about them.</summary>
internal sealed partial class AnswerCheck
{
    private readonly Statutes statutes;
    private readonly AnswerSources sources;
    private readonly ScannedText answer;
    private readonly List<SourceText> shownTexts;
    private readonly Dictionary<CitedLaw, (LookedUp Result, List<SourceText> Words)> citations = [];
    private readonly List<CitedLaw> legalBases = [];
    private readonly Dictionary<string, ScannedText> scanned = [];

    private AnswerCheck(string text, AnswerSources sources, Statutes statutes)
    {
        (this.statutes, this.sources, answer) = (statutes, sources, new(text, statutes));
        shownTexts = [.. sources.File, .. sources.Articles.Select(each => each.Source())];
        foreach (var cited in answer.Mentions.OfType<CitedLaw>())
        {
            var crossReference = FindCrossReference(cited);
            citations[cited] = crossReference is null ? new CitationCheck(statutes, sources).Check(cited) : (crossReference, []);
            if (crossReference is null && cited.Places.Count > 0)
                legalBases.Add(cited);
        }
        answer.Add(MentionedNames.FindOrganisations(answer.Rest));
        answer.Add(MentionedNames.FindPeople(answer.Rest, sources.Persons));
    }

    public static List<AnswerPiece> Check(string text, AnswerSources sources, Statutes statutes) => new AnswerCheck(text, sources, statutes).SplitIntoPieces();

    private List<AnswerPiece> SplitIntoPieces()
    {
        var (pieces, at, sentence) = (new List<AnswerPiece>(), 0, 0);
        foreach (var (mention, result) in LookUpAll().OrderBy(each => each.Mention.Start))
        {
            var (start, length) = answer.VisibleRange(mention);
            AddPlainText(answer.Visible[at..start]);
            pieces.Add(new(answer.Visible.Substring(start, length), sentence, result));
            sentence += pieces[^1].Text is [.., '。', _] ? 1 : 0;
            at = start + length;
        }
        AddPlainText(answer.Visible[at..]);
        return pieces;

        void AddPlainText(string text)
        {
            foreach (var part in SentenceEnd.Split(text).Where(part => part.Length > 0))
                pieces.Add(
                    part == "\n"
                        ? new(part, (sentence += 2) - 1, Check: null)
                        : new(part, part[^1] is '。' or '！' or '？' ? sentence++ : sentence, Check: null)
                );
        }
    }

    private List<(Mention Mention, LookedUp Result)> LookUpAll()
    {
        var all = answer.Mentions.Select(each => (Mention: each, Result: LookUp(each))).ToList();
        foreach (var quotation in Quoted.Matches(answer.Plain).Select(match => new Mention(MentionKind.Quotation, match.Index, match.Index + match.Length)))
        {
            var within = all.FindAll(each => each.Mention.Start < quotation.End && each.Mention.End > quotation.Start);
            var (result, unconfirmed) = (LookUp(quotation), within.FindAll(each => !each.Result.Found));
            // “十万元以下” occurs literally within 二十万元以下, so its amount stays marked as unconfirmed.
            if ((result.Found && unconfirmed.Count > 0) || within.Exists(each => each.Mention.Start < quotation.Start || each.Mention.End > quotation.End))
                continue;
            all.RemoveAll(within.Contains);
            all.Add(
                (quotation, result with { Says = result.Says + string.Concat(unconfirmed.Select(each => $"其中“{answer[each.Mention]}”：{each.Result.Says}")) })
            );
        }
        return all;
    }

    // 有前款第一项行为的 repeats the article that was just cited, with the words around it. The fine that follows is still that article's.
    private LookedUp? FindCrossReference(CitedLaw cited)
    {
        var around = new Mention(MentionKind.Article, Math.Max(0, cited.Start - 2), Math.Min(answer.Plain.Length, cited.End + 2));
        return legalBases.Count > 0 && (!statutes.Versions(cited.Law).Any() || statutes.FindVersion(cited.Law, sources.Day) is not null)
            ? Find(around, citations[legalBases[^1]].Words)
            : null;
    }

    private LookedUp LookUp(Mention mention)
    {
        if (mention is CitedLaw law)
            // A title may also be that of a standard or a report which the file names.
            return (law.Places.Count == 0 && !statutes.Versions(law.Law).Any() ? Find(law, shownTexts) : null) ?? citations[law].Result;
        if (mention is { Kind: MentionKind.Number } or MentionedTime { Year: not null } && Find(mention, sources.Articles.Select(HeadnoteOf)) is { } head)
            return Find(mention, shownTexts) ?? head;
        if (mention.Kind is not (MentionKind.Amount or MentionKind.Quotation))
            return Find(mention, shownTexts)
                ?? DescribeMissing(mention, sources.File.Count > 0 ? "提供给助手的笔录和材料中无此内容。" : "所列条文中无此内容。");
        var cited = Attribution.FindCitations(mention, answer, legalBases, ofLaw: sources.File.Count == 0 || IsFine(answer, mention));
        if (cited.Count == 0)
            return Find(mention, sources.File) ?? DescribeMissing(mention, sources.File.Count > 0 ? "笔录中无此记载。" : "未注明出处条文。");
        List<SourceText> words = [.. cited.SelectMany(each => citations[each].Words)];
        return Find(mention, words)
            ?? DescribeMissing(
                mention,
                words.Count == 0 ? "所引条文未通过核对，因此无法核对该处表述。" : $"{string.Join('、', words.Select(each => each.Label))}中无此表述。"
            );
    }

    private LookedUp DescribeMissing(Mention mention, string why) =>
        Find(mention, shownTexts) is { } elsewhere ? elsewhere with { Found = false, Says = $"{why}另见于{elsewhere.Says}，所指可能不同。" }
        : sources.Claimed is { } claimed && Find(mention, [claimed]) is not null
            ? new(mention.Kind, Found: false, $"{why}只见于{claimed.Label}，不能算作依据。")
        : new(mention.Kind, Found: false, why);

    private LookedUp? Find(Mention mention, IEnumerable<SourceText> among) =>
        (
            from source in among
            let text = Scan(source)
            let place = PlaceOf(mention, text, sources.File.Contains(source))
            where place is not null
            select new LookedUp(mention.Kind, Found: true, source.Label, text.Excerpt(place), source.Path)
        ).FirstOrDefault();

    private Mention? PlaceOf(Mention mention, ScannedText source, bool ofFile) =>
        mention switch
        {
            // An investment of the same sum confirms no fine, nor the other way round.
            MentionedAmount amount => source
                .Mentions.OfType<MentionedAmount>()
                .Where(each => !ofFile || IsFine(answer, amount) == IsFine(source, each))
                .FirstOrDefault(each => amount.IsConfirmedBy(each) || ((amount.From is null || amount.To is null) && source[each] == answer[amount])),
            MentionedTime time => source
                .Mentions.OfType<MentionedTime>()
                .FirstOrDefault(each => time.IsConfirmedBy(each, ofFile ? YearBefore(each, source) : null)),
            { Kind: MentionKind.Number } => source.Mentions.FirstOrDefault(each => each.Kind == mention.Kind && SameNumber(answer[mention], source[each])),
            { Kind: MentionKind.Name } when IsBlankOrCutShort(answer[mention]) => null,
            _ => FindWords(answer[mention], source, mention.Kind),
        };

    // A date without its year lies in the year that was last named, or else in the first year that the file names.
    private int? YearBefore(MentionedTime time, ScannedText source) =>
        source.Mentions.OfType<MentionedTime>().LastOrDefault(each => each.Start < time.Start && each.Year is not null)?.Year
        ?? sources.File.SelectMany(each => Scan(each).Mentions).OfType<MentionedTime>().FirstOrDefault(each => each.Year is not null)?.Year;

    private bool IsBlankOrCutShort(string name) =>
        !name.Any(char.IsLetter) || (!sources.Persons.Contains(name) && sources.Persons.Any(each => each.StartsWith(name, StringComparison.Ordinal)));

    // A standard may be named without its year. The words before a document number cannot be told from the name of its office.
    private static bool SameNumber(string written, string source) =>
        Letters(written) == Letters(source)
        || Letters(written) == Letters(YearOfStandard.Replace(source, ""))
        || (written.EndsWith('号') && Letters(source).EndsWith(Letters(written), StringComparison.Ordinal));

    // Punctuation may differ, and …… may stand for words that are left out.
    private static Mention? FindWords(string words, ScannedText source, MentionKind kind)
    {
        var (letters, first, at) = (Letters(source.Plain), -1, 0);
        foreach (var part in words.Split(["…", "..."], StringSplitOptions.None).Select(Letters).Where(part => part.Length > 0))
        {
            if ((at = letters.IndexOf(part, at, StringComparison.Ordinal)) < 0)
                return null;
            (first, at) = (first < 0 ? at : first, at + part.Length);
        }
        var places = Enumerable.Range(0, source.Plain.Length).Where(place => char.IsLetterOrDigit(source.Plain[place])).ToList();
        return first < 0 ? null : new(kind, places[first], places[at - 1] + 1);
    }

    private static string Letters(string text) => string.Concat(text.Where(char.IsLetterOrDigit));

    private static bool IsFine(ScannedText text, Mention mention) =>
        mention is MentionedAmount { Unit: "元" } && text[text.WidenTo(mention, ",。;\n")].Contains('罚', StringComparison.Ordinal);

    private ScannedText Scan(SourceText source) => scanned.GetValueOrDefault(source.Text) ?? (scanned[source.Text] = new(source.Text, statutes));

    private static SourceText HeadnoteOf(ShownArticle one) =>
        new($"《{one.Law.Id}》的题注", $"{one.Law.Document}，自{BeijingTime.InChinese(one.Law.InForceFrom)}起施行", one.Path);

    [GeneratedRegex("(?<!简称)“[^“”]{2,}”|'[^'\n]{2,}'|〝[^〝〞]{2,}〞|\"[^\"]{2,}\"|「[^「」]{2,}」|『[^『』]{2,}』|‘[^‘’]{2,}’|(?<!简称)“[^“”\n]{2,}")]
    private static partial Regex Quoted { get; }

    [GeneratedRegex("(?<=[。！？\n])|(?=\n)")]
    private static partial Regex SentenceEnd { get; }

    [GeneratedRegex("(?<=^(?:GB|HJ|DB).*)-+ ?[0-9]{2,4}$")]
    private static partial Regex YearOfStandard { get; }
}
