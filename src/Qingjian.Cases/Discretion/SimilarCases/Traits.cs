namespace Qingjian.Cases.Discretion.SimilarCases;

/// <summary>The features by which cases of one cause are compared. An unknown feature is null.</summary>
/// <param name="Multiple">超标倍数.</param>
/// <param name="Days">How many days the act lasted.</param>
/// <param name="Repeats">Violations within two years, this one counted.</param>
/// <param name="Facts">违法事实.</param>
/// <param name="Division">The division code, six digits or more.</param>
/// <param name="On">Day of the decision; today for a case that has none.</param>
internal sealed record Traits(decimal? Multiple, int? Days, int? Repeats, string Facts, string Division, DateOnly? On)
{
    /// <summary>The distance formula as the page shows it.</summary>
    public const string Formula = "距离 = Σ（权重 × 差异）÷ Σ权重，0为完全相同，1为完全不同。本案没有的项不计，对方不详的项差异记0.5。";

    private const double UnknownDifference = 0.5;
    private const int MaxLetters = 300;

    /// <summary>The terms of the distance, in the order of <see cref="MeasureDifferences"/>.</summary>
    public static readonly IReadOnlyList<DistanceTerm> Terms =
    [
        new("超标倍数", 0.30, "|ln(1+甲) − ln(1+乙)| ÷ ln 4，最大为1"),
        new("持续天数", 0.15, "|ln 甲 − ln 乙| ÷ ln 30，最大为1"),
        new("违法次数", 0.15, "|甲 − 乙| ÷ 2，最大为1"),
        new("事实描述", 0.20, "1 − 前300个汉字中相邻两字的重合比例（Dice系数）"),
        new("地区", 0.10, "同县0，同市0.25，同省0.5，外省1"),
        new("决定时间", 0.10, "相隔年数 ÷ 5，最大为1"),
    ];

    private readonly HashSet<int> letterPairs = CollectLetterPairs(Facts);

    /// <summary>Returns the difference from another case in each term, from 0 to 1; null for a term that this case lacks.</summary>
    public IReadOnlyList<double?> MeasureDifferences(Traits other) =>
        [
            MeasureTerm((double?)Multiple, (double?)other.Multiple, (a, b) => Math.Abs(Math.Log(1 + a) - Math.Log(1 + b)) / Math.Log(4)),
            MeasureTerm(Days, other.Days, (a, b) => Math.Abs(Math.Log(a) - Math.Log(b)) / Math.Log(30)),
            MeasureTerm(Repeats, other.Repeats, (a, b) => Math.Abs(a - b) / 2),
            letterPairs.Count == 0 ? null : 1 - 2.0 * other.letterPairs.Count(letterPairs.Contains) / (letterPairs.Count + other.letterPairs.Count),
            Division.AsSpan().CommonPrefixLength(other.Division) switch
            {
                >= 6 => 0,
                >= 4 => 0.25,
                >= 2 => 0.5,
                _ => 1,
            },
            MeasureTerm(On?.DayNumber, other.On?.DayNumber, (a, b) => Math.Abs(a - b) / (5 * 365.25)),
        ];

    /// <summary>The weighted mean of the differences from <see cref="MeasureDifferences"/>.</summary>
    public static double Distance(IReadOnlyList<double?> differences) =>
        Terms.Zip(differences).Sum(each => each.First.Weight * (each.Second ?? 0))
        / Terms.Zip(differences).Sum(each => each.Second is null ? 0 : each.First.Weight);

    private static double? MeasureTerm(double? mine, double? theirs, Func<double, double, double> differences) =>
        mine is not { } a ? null
        : theirs is { } b ? Math.Min(1, differences(a, b))
        : UnknownDifference;

    private static HashSet<int> CollectLetterPairs(string text)
    {
        var letters = text.Where(symbol => symbol is >= '\u4E00' and <= '\u9FFF').Take(MaxLetters).ToList();
        return [.. letters.Zip(letters.Skip(1), (one, next) => one << 16 | next)];
    }
}

/// <param name="Name">What is compared.</param>
/// <param name="Weight">The weights of all terms add up to 1.</param>
/// <param name="How">The difference, in words.</param>
internal sealed record DistanceTerm(string Name, double Weight, string How);
