namespace Qingjian.Cases.Discretion.SimilarCases;

/// <summary>The distribution of the fines of similar cases, in yuan.</summary>
/// <param name="Count">The number of fines.</param>
/// <param name="Lower">First quartile.</param>
/// <param name="Median">Second quartile.</param>
/// <param name="Upper">Third quartile.</param>
/// <param name="UsualFrom">A lower fine is an outlier.</param>
/// <param name="UsualTo">A higher fine is an outlier.</param>
internal sealed record FineSpread(int Count, Money Lower, Money Median, Money Upper, Money UsualFrom, Money UsualTo)
{
    /// <summary>Fewer fines than this do not show what is usual.</summary>
    public const int MinFines = 5;

    /// <summary>Calculates the quartiles by linear interpolation, and fences 1.5 interquartile ranges beyond them; null for too few fines.</summary>
    public static FineSpread? Of(IEnumerable<Money> fines)
    {
        var sorted = fines.Select(fine => fine.Yuan).Order().ToList();
        if (sorted.Count < MinFines)
            return null;
        var (lower, median, upper) = (Quantile(0.25m), Quantile(0.5m), Quantile(0.75m));
        // Where all fines are alike, one that differs by a yuan is no outlier.
        var fenceDistance = 1.5m * Math.Max(upper - lower, median / 5);
        return new(
            sorted.Count,
            new(lower),
            new(median),
            new(upper),
            new(Math.Max(0, Math.Round(lower - fenceDistance))),
            new(Math.Round(upper + fenceDistance))
        );

        decimal Quantile(decimal share)
        {
            var place = share * (sorted.Count - 1);
            var below = (int)place;
            return Math.Round(sorted[below] + (place - below) * (sorted[below + 1] - sorted[below]), 2);
        }
    }

    /// <summary>How a fine stands out, in a sentence; null where it does not.</summary>
    public string? DescribeOutlier(Money fine) =>
        fine >= UsualFrom && fine <= UsualTo
            ? null
            : $"罚款 {fine} 元明显{(fine < UsualFrom ? "低于" : "高于")}最相近的{Count}件类案（中位数 {Median} 元，通常在 {UsualFrom} 至 {UsualTo} 元之间）";
}
