namespace Qingjian.Platform.Files.Shapes;

/// <summary>Finds the false fixes of a track: points that no journey reaches from the others.</summary>
public static class Jumps
{
    /// <summary>Returns the indexes of the points to leave out. The longest run of consecutively reachable points is trusted, so that a false first fix does
    /// not spoil all others; from there each point must be reachable from the last point kept.</summary>
    /// <param name="count">Points, in order of time.</param>
    /// <param name="reaches">Whether a journey leads from an earlier point to a later one.</param>
    public static HashSet<int> Find(int count, Func<int, int, bool> reaches)
    {
        ArgumentNullException.ThrowIfNull(reaches);
        var (trustedStart, longest, from) = (0, 0, 0);
        for (var at = 1; at <= count; at++)
        {
            if (at < count && reaches(at - 1, at))
                continue;
            if (at - from > longest)
                (trustedStart, longest) = (from, at - from);
            from = at;
        }
        HashSet<int> jumps = [];
        foreach (var step in (int[])[1, -1])
            for (int lastKept = trustedStart, at = trustedStart + step; at >= 0 && at < count; at += step)
                if (reaches(Math.Min(lastKept, at), Math.Max(lastKept, at)))
                    lastKept = at;
                else
                    jumps.Add(at);
        return jumps;
    }
}
