using Qingjian.Platform.Files.Shapes;

namespace Qingjian.Matters.Tracks;

/// <summary>Why a point is not trusted.</summary>
internal enum PointDoubt
{
    [Label("定位不准", Tone.Near)]
    Vague,

    [Label("位置跳变", Tone.Bad)]
    Jump,
}

/// <summary>The analysed points of one person: the lines to draw, the gaps and the doubtful points.</summary>
/// <param name="Lines">Runs of trusted points. Nothing is known between two of them.</param>
/// <param name="Gaps">The times between the lines.</param>
/// <param name="Doubted">Points that belong to no line.</param>
internal sealed record Track(IReadOnlyList<IReadOnlyList<TrackPoint>> Lines, IReadOnlyList<Track.Gap> Gaps, IReadOnlyList<Track.Doubt> Doubted)
{
    internal sealed record Gap(DateTimeOffset From, DateTimeOffset To);

    internal sealed record Doubt(TrackPoint Point, PointDoubt Why);

    /// <summary>Reads points in any order; of two at one instant the first counts.</summary>
    public static Track Of(IEnumerable<TrackPoint> points, TrackRules rules)
    {
        var (lines, gaps, doubted) = (new List<List<TrackPoint>>(), new List<Gap>(), new List<Doubt>());
        var resumed = false;
        var all = points.DistinctBy(each => each.At).OrderBy(each => each.At).ToList();
        var exact = all.FindAll(point => point.Accuracy <= rules.VagueMetres);
        var jumps = Jumps.Find(exact.Count, (from, to) => CanReach(exact[from], exact[to], rules)).Select(at => exact[at].At).ToHashSet();
        foreach (var point in all)
        {
            var last = lines.Count == 0 ? null : lines[^1][^1];
            resumed |= point.Resumed;
            if ((jumps.Contains(point.At) ? PointDoubt.Jump : FindDoubt(point, last, rules)) is { } why)
            {
                doubted.Add(new(point, why));
                continue;
            }
            if (last is null || resumed || (point.At - last.At).TotalSeconds > rules.GapSeconds)
            {
                if (last is not null)
                    gaps.Add(new(last.At, point.At));
                lines.Add([]);
            }
            lines[^1].Add(point);
            resumed = false;
        }
        return new(lines, gaps, doubted);
    }

    /// <summary>Length of the lines; gaps add nothing.</summary>
    public double Metres() => Lines.Sum(line => line.Zip(line.Skip(1), (from, to) => from.MetresTo(to.Longitude, to.Latitude)).Sum());

    private static PointDoubt? FindDoubt(TrackPoint point, TrackPoint? last, TrackRules rules) =>
        point.Accuracy <= rules.VagueMetres ? null
        : last is null || CanReach(last, point, rules) ? PointDoubt.Vague
        : PointDoubt.Jump;

    // Distance that the inaccuracy of the two points can explain does not count as travel.
    private static bool CanReach(TrackPoint from, TrackPoint to, TrackRules rules) =>
        to.MetresTo(from.Longitude, from.Latitude) - to.Accuracy - from.Accuracy <= rules.JumpKmh * 1000 * (to.At - from.At).TotalHours;
}
