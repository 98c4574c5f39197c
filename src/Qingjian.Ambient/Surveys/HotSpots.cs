using Qingjian.Ambient.Tracing;

namespace Qingjian.Ambient.Surveys;

/// <summary>Finds the hot spots of one factor along a track. It has no side effects.</summary>
internal static class HotSpots
{
    /// <summary>A positioning receiver cannot distinguish places that are closer than this.</summary>
    private const double SamePlaceMetres = 2;

    /// <summary>The median of the whole track is its background.</summary>
    public static Usual BackgroundOf(TrackColumn column) => Usual.Of(column.Values.OfType<double>());

    /// <summary>Returns the points of each hot spot, highest spot first. A hot spot consists of high points that are each near another of them.</summary>
    public static List<List<int>> FindSpots(MeasuredTrack track, TrackColumn column, TracingRules.Spots rule)
    {
        var threshold = BackgroundOf(column).ThresholdAt(rule.Spreads);
        var highPoints = Enumerable.Range(0, column.Values.Length).Where(point => column.Values[point] > threshold).ToList();
        // A cell is at least as wide as the joining distance, so neighbours lie in the nine cells around a point.
        var cellHeight = double.RadiansToDegrees(rule.JoinsMetres / Coordinates.EarthRadius);
        var cellWidth = cellHeight / Math.Cos(double.DegreesToRadians(track.Latitudes.Max()));
        // A stationary vehicle gives thousands of points in one place, so distances are measured only for the first of them.
        var grain = SamePlaceMetres / rule.JoinsMetres;
        var places = highPoints.GroupBy(point => CellOf(point, grain)).ToDictionary(same => same.First(), same => same.ToList());
        var unassignedByCell = places.Keys.GroupBy(point => CellOf(point)).ToDictionary(cell => cell.Key, cell => cell.ToHashSet());
        var spots = new List<List<int>>();
        foreach (var seed in highPoints.Where(point => places.ContainsKey(point) && unassignedByCell[CellOf(point)].Remove(point)))
        {
            List<int> joined = [seed];
            for (var next = 0; next < joined.Count; next++)
                joined.AddRange(TakeNear(joined[next]));
            List<int> spot = [.. joined.SelectMany(point => places[point])];
            if (spot.Count >= rule.LeastValues)
                spots.Add(spot);
        }
        return [.. spots.OrderByDescending(spot => spot.Max(point => column.Values[point]))];

        (int X, int Y) CellOf(int point, double size = 1) =>
            ((int)(track.Longitudes[point] / cellWidth / size), (int)(track.Latitudes[point] / cellHeight / size));

        List<int> TakeNear(int point)
        {
            var ((x, y), place, near) = (CellOf(point), track.PlaceOf(point), new List<int>());
            for (var cell = 0; cell < 9; cell++)
                if (unassignedByCell.GetValueOrDefault((x - 1 + cell % 3, y - 1 + cell / 3)) is { Count: > 0 } others)
                {
                    var taken = others.Where(other => place.MetresTo(track.PlaceOf(other)) <= rule.JoinsMetres).ToList();
                    others.ExceptWith(taken);
                    near.AddRange(taken);
                }
            return near;
        }
    }
}
