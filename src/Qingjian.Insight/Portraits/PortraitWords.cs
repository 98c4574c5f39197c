using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Portraits;

/// <summary>One sentence of a portrait.</summary>
/// <param name="Tone">Good or bad where the trait has a better side.</param>
/// <param name="Path">Console address of the rows that it speaks of.</param>
internal sealed record PortraitSentence(string Say, Tone Tone, string Path);

/// <summary>Puts into words what stands out, what has changed, and what makes two alike. Each sentence follows from the numbers beside it.</summary>
internal sealed class PortraitWords(PortraitKind kind, IReadOnlyList<TraitValues> traits, PeerGroup field)
{
    /// <summary>The distance in percentiles from the middle at which a trait stands out, and the distance up to which two subjects are alike in it.</summary>
    private const int StandOutDistance = 25,
        AlikeDistance = 15;

    /// <summary>The minimum number of rows in each period for reporting a change in a sum, mean or median.</summary>
    private const int MinRows = 3;

    /// <summary>Percentage points below which two rates do not differ, however many hours they are counted over.</summary>
    private const int MinPoints = 2;

    /// <summary>The traits in which the subject stands out, the most extreme first.</summary>
    public IEnumerable<int> ListOutstanding(PortraitSubject subject) =>
        from each in field.GetRanks(subject).Index()
        where
            each.Item is { } rank
            && Math.Abs(rank.Percentile - 50) >= StandOutDistance
            && IsApart(each.Index, traits[each.Index].GetValue(subject)!.Value, rank.Median)
        orderby Math.Abs(each.Item!.Percentile - 50) descending
        select each.Index;

    /// <summary>Whether all of the subject's ranks are based on too few days to say that nothing stands out.</summary>
    public bool IsPartial(PortraitSubject subject) => field.GetRanks(subject).Zip(traits).All(each => each.First is null || each.Second.Known is not null);

    /// <summary>E.g. 立案偏高.</summary>
    public string FormatTag(PortraitSubject subject, int at) => $"{GetTitle(at)}{(IsHigh(subject, at) ? "偏高" : "偏低")}";

    public Tone ToneOf(PortraitSubject subject, int at) => ToneOf(at, IsHigh(subject, at));

    public PortraitSentence DescribeStanding(PortraitSubject subject, int at)
    {
        var (rank, high) = (field.GetRanks(subject)[at]!, IsHigh(subject, at));
        var (beyond, side) = high ? (rank.Above, "高") : (rank.Below, "低");
        var place = $"{(rank.Above + rank.Below + 1 < rank.Of ? "并列" : "")}{(beyond == 0 ? "最" : $"第{beyond + 1}")}{side}";
        return new(
            $"{GetTitle(at)}{FormatAmount(at, traits[at].GetValue(subject)!.Value)}，在{rank.Of}个同类中{place}，同类的中位数是{FormatAmount(at, rank.Median)}。",
            ToneOf(at, high),
            traits[at].GetCell(subject).Path
        );
    }

    /// <summary>Null if the change is no larger than chance would cause.</summary>
    public PortraitSentence? DescribeChange(PortraitSubject subject, int at, decimal? before, CountedCell cellBefore)
    {
        var cell = traits[at].GetCell(subject);
        return traits[at].GetValue(subject) is { } now && before is { } was && IsApart(at, now, was) && IsSignificant(traits[at].Measure.How, cell, cellBefore)
            ? new($"{GetTitle(at)}由上期的{FormatAmount(at, was)}{(now > was ? "升" : "降")}到{FormatAmount(at, now)}。", ToneOf(at, now > was), cell.Path)
            : null;
    }

    public string DescribeLikeness(PortraitSubject subject, PortraitSubject peer)
    {
        var gaps = (
            from at in Enumerable.Range(0, traits.Count)
            let gap = field.GetRanks(peer)[at]?.Percentile - field.GetRanks(subject)[at]?.Percentile
            where gap is not null
            select (At: at, Gap: gap.Value)
        ).ToList();
        var alike = gaps.Where(each => Math.Abs(each.Gap) <= AlikeDistance).Select(each => each.At).ToList();
        var shared = ListOutstanding(subject).Intersect(ListOutstanding(peer)).Intersect(alike).Take(3).Select(at => FormatTag(subject, at)).ToList();
        var likenessText =
            shared.Count > 0 ? $"都是{string.Join('、', shared)}"
            : alike.Count > 0 ? $"{string.Join('、', alike.Take(3).Select(GetTitle))}相近"
            : "无明显相近的方面";
        var widest = gaps.MaxBy(each => Math.Abs(each.Gap));
        return Math.Abs(widest.Gap) > StandOutDistance ? $"{likenessText}；其{GetTitle(widest.At)}更{(widest.Gap > 0 ? "高" : "低")}。" : $"{likenessText}。";
    }

    // Counts and rates must differ by two standard errors; other numbers by half of the earlier value.
    private static bool IsSignificant(Aggregate how, CountedCell now, CountedCell cellBefore)
    {
        var (gap, parts) = ((double)Math.Abs(now.Value!.Value - cellBefore.Value!.Value), (double)(now.Part + cellBefore.Part));
        if (how is Aggregate.Count)
            return gap > 2 * Math.Sqrt(parts);
        if (how is not (Aggregate.Rate or Aggregate.Ratio))
            return Math.Min(now.Rows, cellBefore.Rows) >= MinRows && gap > (double)Math.Abs(cellBefore.Value.Value) / 2;
        var share = parts / (double)(now.Whole + cellBefore.Whole);
        return gap / 100 > 2 * Math.Sqrt(Math.Max(0, share * (1 - share)) * (double)(1 / now.Whole + 1 / cellBefore.Whole));
    }

    private bool IsApart(int at, decimal one, decimal other) =>
        traits[at].Measure.How is Aggregate.Rate or Aggregate.Ratio ? Math.Abs(one - other) >= MinPoints : one != other;

    private bool IsHigh(PortraitSubject subject, int at) => field.GetRanks(subject)[at]!.Percentile > 50;

    private Tone ToneOf(int at, bool high) =>
        (traits[at].Trait.Better * (high ? 1 : -1)) switch
        {
            > 0 => Tone.Good,
            < 0 => Tone.Bad,
            _ => Tone.Blue,
        };

    private string GetTitle(int at) => kind.TitleOf(traits[at].Trait);

    private string FormatAmount(int at, decimal value) =>
        traits[at].Measure.Unit is "元" && value >= 10_000 ? $"{value / 10_000:0.##}万元" : $"{value:0.##}{traits[at].Measure.Unit}";
}
