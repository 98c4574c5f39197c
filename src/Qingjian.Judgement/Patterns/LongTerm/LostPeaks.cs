using Qingjian.Judgement.Patterns.LearnedModels;

namespace Qingjian.Judgement.Patterns.LongTerm;

/// <summary>Days whose high values hardly rise above their middle (P37): peaks that are damped or cut off, or numbers made up around one level.</summary>
internal static class LostPeaks
{
    private const int Every = 12,
        MinWindows = 20;

    private const double Middle = 0.55,
        High = 0.97;

    // Heights below a hundredth of the level, and differences between heights below this logarithm, say nothing.
    private const double Flattest = 0.01,
        Narrowest = 0.15;

    internal static PatternHit? In(Habit habit, Pattern pattern)
    {
        var (course, hours, end) = (habit.Course, pattern.Count("hours"), habit.Levels.Length);
        if (Course.IsOperating(course.Factor) || Baseline.LearntUntil(habit) is not { } learnt)
            return null;
        // Hours with constant values are left to P02 and P26.
        double[] values = [.. course.Values.Zip(habit.Levels, (value, level) => double.IsNaN(level) ? level : value)];
        var min = Math.Max(Every, 0.75 * hours * Robust.Known(values) / end);
        double At(int until, double share) =>
            until >= hours && values.AsSpan(until - hours, hours) is var window && Robust.Known(window) >= min ? Robust.Quantile(window, share) : double.NaN;
        double Height(int until)
        {
            var middle = At(until, Middle);
            return Math.Log(habit.Logged(At(until, High)) - habit.Logged(middle) + Math.Max(Flattest, habit.Grain(middle)));
        }

        double[] past = [.. Enumerable.Range(1, learnt / Every).Select(n => Height(n * Every))];
        var (usual, until) = (Robust.Median(past), end - Every > habit.Today && Height(end - Every) < Height(end) ? end - Every : end);
        var z = (usual - Height(until)) / double.Hypot(usual - Robust.Quantile(past, 0.16), Narrowest);
        // Calm days that the outlet has had before are usual, however rare.
        z = Math.Min(z, 2 + (Robust.Quantile(past, 0.05) - Height(until)) / Narrowest / 2);
        return Robust.Known(past) >= MinWindows && z >= (double)pattern["z"]
            ? course.Hit(
                pattern,
                until - hours,
                until,
                z,
                pattern["z"],
                $"{hours}小时的高值为{course.Show(At(until, High))}，中间水平为{course.Show(At(until, Middle))}，"
                    + $"高出的幅度约为以往的{FindPatterns.Percent(Robust.Kept(Math.Exp(Height(until) - usual)))}"
            )
            : null;
    }
}
