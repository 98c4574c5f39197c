using Qingjian.Judgement.Causes;

namespace Qingjian.Matters.Handbook;

/// <summary>How a citation or fine of a cause compares with the statute text.</summary>
internal enum TextAgreement
{
    [Label("与原文一致", Tone.Good)]
    Agrees,

    /// <summary>The text is not loaded, so no comparison is possible.</summary>
    [Label("原文未导入，未核对", Tone.Near)]
    NotLoaded,

    [Label("与原文不一致", Tone.Bad)]
    Differs,
}

/// <summary>One citation or one fine of a cause, compared with the statute text.</summary>
/// <param name="Basis">The zero-based index of the basis in the cause.</param>
/// <param name="Tier">The index of the tier in the basis; null for a citation of the basis itself.</param>
/// <param name="Field">duty, penalty, detention, further, fine or persons.</param>
/// <param name="Cited">The citation as the cause writes it.</param>
/// <param name="Says">The finding as a Chinese sentence.</param>
internal sealed record CheckedCitation(int Basis, int? Tier, string Field, string Cited, TextAgreement Result, string Says);

/// <summary>Checks that each cited article, paragraph and item exists, and that each amount appears in the cited paragraphs. A lawyer must compare conditions
/// and kinds of penalty.</summary>
internal sealed class CauseCheck(Statutes statutes, DateOnly today)
{
    public List<CheckedCitation> CheckEntry(CauseEntry entry)
    {
        var found = new List<CheckedCitation>();
        foreach (var (at, basis) in entry.Bases.Index())
        {
            var day = Statutes.DayFor(today, basis.From, basis.Until);
            foreach (var (tier, field, cited, fine) in ListCitations(basis))
            {
                var (result, says) = CheckCitation(cited, fine, day);
                found.Add(new(at, tier, field, cited, result, says));
            }
        }
        return found;
    }

    /// <summary>Lists every citation of a basis, with the fine that the cited text should confirm.</summary>
    public static IEnumerable<(int? Tier, string Field, string Cited, StatutoryFine? Fine)> ListCitations(CauseBasis basis)
    {
        List<(int? Tier, string Field, string? Cited, StatutoryFine? Fine)> all = [(null, "duty", basis.Duty, null), (null, "penalty", basis.Penalty, null)];
        foreach (var ground in basis.Detention)
            all.Add((null, "detention", ground.Article, null));
        foreach (var (at, tier) in basis.Tiers.Index())
        {
            var penalty = tier.Penalty ?? basis.Penalty;
            all.Add((at, "duty", tier.Duty, null));
            all.Add((at, tier.Fine is null ? "penalty" : "fine", tier.Fine is null ? tier.Penalty : penalty, tier.Fine));
            if (tier.Persons is { } persons)
                all.Add((at, "persons", persons.Penalty ?? penalty, persons));
            foreach (var further in tier.Further.Concat(tier.Persons?.Further ?? []))
                all.Add((at, "further", further.Article, null));
        }
        return all.Where(each => !string.IsNullOrEmpty(each.Cited)).Select(each => (each.Tier, each.Field, each.Cited!, each.Fine));
    }

    /// <summary>Compares one citation, and the fine attributed to it, with the wording in force on a day.</summary>
    public (TextAgreement Result, string Says) CheckCitation(string cited, StatutoryFine? fine, DateOnly day)
    {
        if (Citation.Parse(cited) is not { } places)
            return (TextAgreement.Differs, $"无法识别条款“{cited}”。请按“水污染防治法第83条第2项”的格式填写。");
        var (words, missingArticles) = (new List<string>(), new List<string>());
        foreach (var place in places)
        {
            var text = statutes.FindVersion(place.Law, day);
            if (text?.FindArticle(place.Article) is not { } article)
            {
                if (text is { Whole: true })
                    return (TextAgreement.Differs, $"《{text.Id}》没有第{place.Article}条，最后一条是{text.Articles[^1].Label}。");
                missingArticles.Add($"{place.Law}第{place.Article}条");
            }
            else if (Passage.Find(place, text, article) is { } passage)
                words.Add(passage.Words);
            else
                return (TextAgreement.Differs, DescribeMissingPart(place, StatuteParagraph.SplitArticle(article)));
        }
        if (missingArticles.Count > 0)
            return (TextAgreement.NotLoaded, $"{string.Join('、', missingArticles.Distinct())}在{BeijingTime.InChinese(day)}有效的原文尚未导入，未核对。");
        if (fine is null)
            return (TextAgreement.Agrees, "所引条款存在。");
        return IsFineInText(fine, WrittenAmount.FindAll(string.Join('\n', words)))
            ? (TextAgreement.Agrees, $"{fine.InWords()}，与原文一致。")
            : (TextAgreement.Differs, $"案由记载的罚款为{fine.InWords()}，{cited}的原文中没有该幅度。");
    }

    private static string DescribeMissingPart(Citation place, IReadOnlyList<StatuteParagraph> paragraphs)
    {
        var article = $"{place.Law}第{place.Article}条";
        if (Passage.FindParagraph(place, paragraphs) is { } paragraph)
            return $"{place with { Item = null }}{(paragraph.Items.Count == 0 ? "不分项" : $"只有{paragraph.Items.Count}项")}，没有第{place.Item}项。";
        return place.Paragraph is { } number ? $"{article}只有{paragraphs.Count}款，没有第{number}款。"
            : paragraphs.Any(each => each.Items.Count > 0) ? $"{article}有多款分项，请说明是第几款的第{place.Item}项。"
            : $"{article}不分项，没有第{place.Item}项。";
    }

    private static bool IsFineInText(StatutoryFine fine, List<WrittenAmount> amounts)
    {
        var unit =
            fine.Basis.StartsWith("percent", StringComparison.Ordinal) ? '%'
            : fine.Basis.StartsWith("times", StringComparison.Ordinal) ? '倍'
            : '元';
        var rangeMatches = (fine.Min, fine.Max) switch
        {
            ({ } min, { } max) when min != max => amounts.Contains(new(unit, min, max)) || (HasSingleAmount(min) && HasSingleAmount(max)),
            (_, { } max) => HasSingleAmount(max),
            ({ } min, null) => HasSingleAmount(min),
            _ => true,
        };
        return rangeMatches
            && new[] { fine.Floor, fine.Least, fine.Most }
                .OfType<Money>()
                .All(bound => amounts.Exists(each => each.Unit == '元' && (each.From == bound.Yuan || each.To == bound.Yuan)));

        bool HasSingleAmount(decimal figure) => amounts.Contains(new(unit, From: null, figure));
    }
}
