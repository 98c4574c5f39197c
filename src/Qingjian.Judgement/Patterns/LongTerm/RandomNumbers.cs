using Qingjian.Judgement.Patterns.LearnedModels;

namespace Qingjian.Judgement.Patterns.LongTerm;

/// <summary>Days on which successive values are uncorrelated, in a factor whose values were always correlated (P39). Real processes change gradually.</summary>
internal static class RandomNumbers
{
    private const int Every = 12,
        MinWindows = 20;

    // About the standard error of a correlation of some dozens of pairs.
    private const double Narrowest = 0.15;

    internal static PatternHit? In(Habit habit, Pattern pattern)
    {
        var (course, hours, end) = (habit.Course, pattern.Count("hours"), habit.Levels.Length);
        double Until(int hour) => Memory(course.Between(hour - hours, hour), pattern);
        var now = Until(end);
        if (!(Math.Tanh(now) < (double)pattern["correlation"]) || Baseline.LearntUntil(habit) is not { } learnt)
            return null;
        double[] past = [.. Enumerable.Range(1, learnt / Every).Select(n => Until(n * Every))];
        var usual = Robust.Median(past);
        var z = (usual - now) / double.Hypot(usual - Robust.Quantile(past, 0.16), Narrowest);
        return Robust.Known(past) >= MinWindows && z >= (double)pattern["z"]
            ? course.Hit(pattern, end - hours, end, z, pattern["z"], $"{hours}小时内前后两个数值的相关系数只有{Show(now)}，以往一般为{Show(usual)}")
            : null;
    }

    private static string Show(double memory) => FindPatterns.Show(Robust.Kept(Math.Tanh(memory)), 2);

    // Fisher's z of the correlation of each value with the next. Spikes are clipped first, because a single spike would hide the correlation.
    private static double Memory(ReadOnlySpan<double> hours, Pattern pattern)
    {
        var (low, high) = (Robust.Quantile(hours, 0.1), Robust.Quantile(hours, 0.9));
        double[] values = [.. hours.ToArray().Where(value => !double.IsNaN(value)).Select(value => Math.Clamp(value, low, high))];
        return values.Length > pattern.Count("pairs") && values.Distinct().Count() >= pattern.Count("distinct")
            ? Math.Atanh(0.99 * Robust.Correlation(values.AsSpan(1), values.AsSpan(..^1)))
            : double.NaN;
    }
}
