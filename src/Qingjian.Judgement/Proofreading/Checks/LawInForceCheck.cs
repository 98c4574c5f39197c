using System.Text.RegularExpressions;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Finds laws that had been repealed when the act ended, or had not begun when the paper was made.</summary>
internal static partial class LawInForceCheck
{
    private const string Point = "所引法律是否有效";

    [GeneratedRegex("(?:《[^《》]*》、?)+")]
    private static partial Regex Titles { get; }

    /// <summary>False where the penalty rests on such a law, so that its articles need no further check.</summary>
    public static bool CheckCharge(Proof proof, ChargeInLaw charge)
    {
        var (passes, known) = (true, true);
        foreach (var law in charge.Duty.Concat(charge.Penalty).GroupBy(place => place.Law))
        {
            // A paper on an act that lasted across the change may name the duty under both laws.
            var isDecisive = charge.Penalty.Any(law.Contains) || charge.Duty.All(law.Contains);
            var (repeal, first) = (proof.Shelf.RepealOf(law.Key), proof.Shelf.FirstDay(law.Key));
            if (first > proof.Day)
                proof.Add(
                    new(
                        "law-not-in-force",
                        FindingGrade.Grave,
                        "引用了尚未施行的法律",
                        $"《{law.Key}》自{BeijingTime.InChinese(first.Value)}起施行，作出文书时还不能适用。"
                    )
                    {
                        Marks = proof.Marks(law),
                        Quotes = [proof.Quote($"{Proof.PenaltyLaw}第37条")],
                    }
                );
            else if (repeal?.From <= charge.ActOn)
                proof.Add(
                    new(
                        "law-repealed",
                        isDecisive ? FindingGrade.Grave : FindingGrade.Doubt,
                        "引用了已废止的法律",
                        $"《{law.Key}》自{BeijingTime.InChinese(repeal!.From)}起废止，"
                            + $"而{(charge.Read.ActOn is null ? "检查发现" : "行为终了")}于{BeijingTime.InChinese(charge.ActOn!.Value)}。{DescribeReplacement(proof, charge)}"
                    )
                    {
                        Marks = proof.Marks(law),
                        Quotes = QuoteRepeal(proof, law.Key, repeal),
                    }
                );
            else
            {
                if (charge.ActOn is null && repeal?.From <= proof.Day)
                    proof.AddUnchecked(Point, $"《{law.Key}》已经废止，只适用于此前的行为；未识别到行为的日期，{Proof.FillInHint}");
                known &= repeal is not null || first is not null || charge.OfLaws.Exists(each => each.Penalty[0].Law == law.Key);
                continue;
            }
            passes &= !isDecisive;
        }
        if (passes && known && charge.Penalty.Count > 0 && charge.EarlierWording is null)
            proof.AddCompared(Point);
        return passes;
    }

    /// <summary>The article that repeals a law, without the other laws that it lists.</summary>
    public static List<QuotedArticle> QuoteRepeal(Proof proof, string law, Repeal repeal) =>
        repeal.By is not null && proof.Quote(repeal.By, on: repeal.From) is var quote
            ? [quote with { Words = quote.Words is null ? null : Titles.Replace(quote.Words, list => KeepOnlyTitle(law, list.Value)) }]
            : [];

    /// <summary>A sentence naming the articles that applied to the same act on its day, or a general hint where the catalogue does not say.</summary>
    public static string DescribeReplacement(Proof proof, ChargeInLaw charge)
    {
        var day = charge.ActOn!.Value;
        var rows = charge.Meant.Select(each => each.Row).Distinct().ToList();
        var later = proof
            .Catalogue.All.Where(next =>
                next.HoldsOn(day) && next.Predecessors.Any(list => list.Rows.Any(old => rows.Exists(row => row.Key == old.GetRowKey())))
            )
            .ToList();
        var successors = later.FindAll(next => rows.Exists(row => row.Code == next.Code)) is [_, ..] same ? same : later;
        var pairs = successors.Select(next => CitationMatching.ParsePlaces($"{next.LawArticle}；{next.PenaltyArticle}").InChinese()).Distinct().ToList();
        return pairs.Count is > 0 and <= 3 ? $"应引{string.Join("，或", pairs)}。" : "请在“法规与裁量”中按案由查现行的条款。";
    }

    private static string KeepOnlyTitle(string law, string list) =>
        list.Split('、') is { Length: > 1 } titles
        && Array.Find(titles, title => title.EndsWith($"国{law}》", StringComparison.Ordinal) || title == $"《{law}》") is { } own
            ? $"……{own}……"
            : list;
}
