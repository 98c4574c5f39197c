namespace Qingjian.Matters.Tracks;

/// <summary>What a track says of somebody's time within a fence.</summary>
/// <param name="ArrivedAt">The first point within.</param>
/// <param name="LastWithinAt">The last point within.</param>
/// <param name="Left">A later point lies outside; without one nobody knows when he left.</param>
/// <param name="Minutes">The total time between neighbouring points that are both within the fence.</param>
/// <param name="UnseenMinutes">The part of that time that falls in gaps of the track.</param>
internal sealed record Stay(DateTimeOffset ArrivedAt, DateTimeOffset LastWithinAt, bool Left, int Minutes, int UnseenMinutes)
{
    /// <summary>Null when no point lies within.</summary>
    public static Stay? Of(Track track, Fence fence, TrackRules rules)
    {
        // Indoors most points are inaccurate. Such a point counts only if its whole accuracy circle is on one side of the fence.
        var vague = track
            .Doubted.Where(each => each.Why == PointDoubt.Vague)
            .Select(each => each.Point)
            .Where(point => Math.Abs(MetresBeyondFence(point)) >= point.Accuracy);
        var points = track.Lines.SelectMany(line => line).Concat(vague).OrderBy(point => point.At).ToList();
        if (points.Find(IsWithinFence) is not { } first)
            return null;
        var steps = points
            .Zip(points.Skip(1))
            .Where(step => IsWithinFence(step.First) && IsWithinFence(step.Second))
            .Select(step => (Time: step.Second.At - step.First.At, step.Second.Resumed))
            .ToList();
        return new(
            first.At,
            points.FindLast(IsWithinFence)!.At,
            !IsWithinFence(points[^1]),
            (int)Math.Round(steps.Sum(step => step.Time.TotalMinutes)),
            (int)Math.Round(steps.Where(step => step.Resumed || step.Time.TotalSeconds > rules.GapSeconds).Sum(step => step.Time.TotalMinutes))
        );

        double MetresBeyondFence(TrackPoint point) => point.MetresTo(fence.Longitude, fence.Latitude) - fence.Metres;
        bool IsWithinFence(TrackPoint point) => MetresBeyondFence(point) <= 0;
    }
}
