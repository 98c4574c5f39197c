namespace Qingjian.Judgement.Patterns.LearnedModels;

/// <summary>The level that other factors give to one, and how far its days have usually lain from that. Without others it is the factor's own usual
/// level.</summary>
internal sealed class Relation
{
    /// <summary>Hours of which a level is the median.</summary>
    internal const int Hours = 24;

    private const int RecentDays = 21;

    // No analyser holds its level better.
    private const double Narrowest = 0.02;

    internal Relation(Habit habit, IReadOnlyList<Habit> all)
    {
        Habit = habit;
        // What began yesterday must not teach.
        var learn = habit.Today - Hours;
        bool Present(Habit other) => Robust.Known(other.Levels.AsSpan(habit.Today)) * 3 >= habit.Levels.Length - habit.Today;
        Peers = habit.Peers(all.Where(Present), each => each.Levels);
        Residuals = Unexplained(WithoutStrayDays(Unexplained(habit.Levels, learn)), learn);
        LeaveOutUnlearnt(learn);
        var means = Robust.MeansBefore(Residuals, Hours - 1, 0);
        // Relations wander with the seasons: the last weeks say where the middle is.
        var middle = Robust.Median(means, habit.Today - RecentDays * Hours, learn);
        for (var at = 0; at < Residuals.Length; at++)
            Residuals[at] -= middle;
        // How far days lie from all others, which stray weeks blow up, and from the day before, which knows nothing of slow swings.
        var (past, moves) = (means[..habit.Today], new double[learn]);
        for (var at = 0; at < learn; at++)
            moves[at] = past[at + Hours] - past[at];
        Width = (Robust.Within(past, 0.5, Robust.Median(past)) + Robust.Within(moves, 0.6)) / 2 + Narrowest;
    }

    internal Habit Habit { get; }
    internal IReadOnlyList<Habit> Peers { get; }

    /// <summary>Level of each hour less what the others say of it.</summary>
    internal double[] Residuals { get; }

    /// <summary>What the residuals of a day are measured in.</summary>
    internal double Width { get; }

    /// <summary>By how many widths the hours up to one lie above what is expected.</summary>
    internal double Score(int at) => Off(at) / Width;

    /// <summary>The hour, of those up to one, from which on the residuals lay nearer to their median than to what is expected.</summary>
    internal int Onset(int at)
    {
        var (onset, sum, max, off) = (at, 0.0, double.NegativeInfinity, Off(at));
        for (var hour = at; hour > at - Hours; hour--)
        {
            sum += double.IsNaN(Residuals[hour]) ? 0 : Residuals[hour] / off - 0.5;
            if (sum > max)
                (onset, max) = (hour, sum);
        }
        return onset;
    }

    /// <summary>Level of the hours up to one.</summary>
    internal double Level(int at) => Robust.Median(Habit.Levels, at + 1 - Hours, at + 1);

    /// <summary>The value that this level means.</summary>
    internal double Actual(int at) => Habit.ValueOf(Level(at));

    /// <summary>The value of those hours that lies so many widths from the expected one.</summary>
    internal double Expected(int at, double widths = 0) => Habit.ValueOf(Level(at) - Off(at) + widths * Width);

    /// <summary>The value that the others and the time of day give to one hour.</summary>
    internal double Hourly(int at) => Habit.ValueOf(Habit.Levels[at] - Residuals[at], at);

    private double Off(int at) => Residuals.AsSpan(at + 1 - Hours, Hours) is var day && Robust.Known(day) * 3 >= Hours ? Robust.Median(day) : double.NaN;

    private double[] Unexplained(double[] teaching, int learn)
    {
        var fitted = Robust.Regress(teaching, [.. Peers.Select(peer => peer.Levels)], learn, rounds: 2).Fitted;
        for (var at = 0; at < fitted.Length; at++)
            fitted[at] = Habit.Levels[at] - fitted[at];
        return fitted;
    }

    // A regression says nothing of hours in which another factor, or what follows from it, lies where it never lay before.
    private void LeaveOutUnlearnt(int learn)
    {
        foreach (var each in Peers.Append(Habit))
        {
            var (low, high) = each.Range(learn);
            for (var at = learn; at < Residuals.Length; at++)
                if (each.Levels[at] - (each == Habit ? Residuals[at] : 0) is var level && (level < low || level > high))
                    Residuals[at] = double.NaN;
        }
    }

    // Days that were diluted before would bend the regression their way.
    private double[] WithoutStrayDays(double[] residuals)
    {
        var (means, levels) = (Robust.MeansBefore(residuals, Hours - 1, 0), Habit.Levels.ToArray());
        var middle = Robust.Median(means);
        var far = 2 * Robust.Within(means, 0.5, middle);
        for (var at = 0; at < levels.Length; at++)
            if (Math.Abs(means[Math.Min(levels.Length - 1, at + Hours / 2)] - middle) > far)
                levels[at] = double.NaN;
        return levels;
    }
}
