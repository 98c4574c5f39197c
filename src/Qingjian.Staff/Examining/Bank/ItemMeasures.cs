namespace Qingjian.Staff.Examining.Bank;

/// <summary>One question in one marked paper.</summary>
/// <param name="Total">Share of the paper's points that the examinee earned.</param>
/// <param name="Earned">Share of the question's points.</param>
internal readonly record struct Attempt(double Total, double Earned);

/// <summary>How hard a question is, and how well it tells the strong from the weak, by classical test theory.</summary>
internal static class ItemMeasures
{
    /// <summary>With fewer attempts each of the two groups would be five people or less.</summary>
    public const int MinAttempts = 20;

    private const double GroupShare = 0.27;

    /// <summary>The mean share of the question's points that was earned: the higher, the easier.</summary>
    public static double? MeasureDifficulty(IReadOnlyList<Attempt> attempts) => attempts.Count < MinAttempts ? null : attempts.Average(each => each.Earned);

    /// <summary>The difficulty among the best 27 % minus that among the worst. Examinees who tie with the last of a group are included, so the order does not
    /// matter.</summary>
    public static double? MeasureDiscrimination(IReadOnlyList<Attempt> attempts)
    {
        if (attempts.Count < MinAttempts)
            return null;
        var totals = attempts.Select(each => each.Total).Order().ToList();
        var groupSize = (int)Math.Ceiling(totals.Count * GroupShare - 1e-9);
        return attempts.Where(each => each.Total >= totals[^groupSize]).Average(each => each.Earned)
            - attempts.Where(each => each.Total <= totals[groupSize - 1]).Average(each => each.Earned);
    }
}
