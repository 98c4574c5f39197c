namespace Qingjian.Registry.Rivers;

/// <summary>The network of all reaches. It finds what lies upstream of a place, and how far along the water.</summary>
internal sealed class RiverNetwork
{
    /// <summary>A place farther than this from every reach belongs to none.</summary>
    public const double MaxOffsetMetres = 2_000;

    /// <summary>A place within this many metres of the end of a reach counts as being at the confluence with the next.</summary>
    private const double ConfluenceMetres = 50;

    private readonly Dictionary<string, Reach> reaches;
    private readonly ILookup<string, Reach> tributaries;

    private sealed record Reach(RiverReach Row, RiverLine Line)
    {
        // A bounding box, which avoids measuring the whole line for a place that is far away.
        private readonly (double West, double South, double East, double North) box = (
            Row.Line.Min(p => p[0]) - 0.05,
            Row.Line.Min(p => p[1]) - 0.05,
            Row.Line.Max(p => p[0]) + 0.05,
            Row.Line.Max(p => p[1]) + 0.05
        );

        public bool IsNear(Coordinates at) => at.Longitude >= box.West && at.Longitude <= box.East && at.Latitude >= box.South && at.Latitude <= box.North;
    }

    public RiverNetwork(IEnumerable<RiverReach> rows)
    {
        reaches = rows.ToDictionary(row => row.Code, row => new Reach(row, new(row.Line.Select(p => new Coordinates(p[0], p[1])))));
        tributaries = reaches.Values.Where(reach => reach.Row.Next is not null).ToLookup(reach => reach.Row.Next!);
        // Public data are not always drawn the way the water flows.
        foreach (var reach in reaches.Values.ToList())
            if (IsDrawnBackwards(reach))
                reaches[reach.Row.Code] = reach with { Line = reach.Line.Reversed() };
        tributaries = reaches.Values.Where(reach => reach.Row.Next is not null).ToLookup(reach => reach.Row.Next!);
    }

    public static async Task<RiverNetwork> Read(RegistryDb db, CancellationToken ct) => new(await db.RiverReaches.AsNoTracking().ToListAsync(ct));

    /// <summary>A place on the water.</summary>
    /// <param name="Code">Its reach.</param>
    /// <param name="Along">Metres from the beginning of the reach.</param>
    internal sealed record Spot(string Code, double Along);

    /// <summary>A reach upstream, or the part of it that is near enough.</summary>
    /// <param name="End">Metres along the water from the end of the reach to the place asked about.</param>
    /// <param name="Upper">Where the part begins, in metres from the beginning of the reach.</param>
    /// <param name="Lower">Where the part ends, measured the same way.</param>
    internal sealed record Stretch(string Code, string Water, double End, double Upper, double Lower, IReadOnlyList<Coordinates> Line);

    /// <summary>The nearest spot on the water to a place; null when every reach is farther than <see cref="MaxOffsetMetres"/>.</summary>
    public Spot? FindSpot(Coordinates place)
    {
        var spot = reaches
            .Values.Where(reach => reach.IsNear(place))
            .Select(reach => (reach.Row.Code, At: reach.Line.FindNearest(place)))
            .Where(each => each.At.Off <= MaxOffsetMetres)
            .OrderBy(each => each.At.Off)
            .Select(each => new Spot(each.Code, each.At.Along))
            .FirstOrDefault();
        // A place at a confluence belongs to the reach into which the others flow.
        return
            spot is not null
            && reaches[spot.Code] is { Row.Next: { } next } ownReach
            && reaches.ContainsKey(next)
            && ownReach.Line.Length - spot.Along < ConfluenceMetres
            ? new(next, 0)
            : spot;
    }

    /// <summary>All stretches upstream of a spot within the given metres, starting with the spot's own reach.</summary>
    public IReadOnlyDictionary<string, Stretch> FindUpstream(Spot spot, double metres)
    {
        var found = new Dictionary<string, Stretch>();
        var pending = new Queue<(Reach Reach, double End)>();
        var ownReach = reaches[spot.Code];
        // The end of the spot's own reach is downstream of the spot, so its distance is negative.
        pending.Enqueue((ownReach, spot.Along - ownReach.Line.Length));
        while (pending.TryDequeue(out var next))
        {
            var (reach, end) = next;
            var (upper, lower) = (Math.Max(0, reach.Line.Length + end - metres), Math.Min(reach.Line.Length, reach.Line.Length + end));
            // Faulty data may contain a cycle.
            if (!found.TryAdd(reach.Row.Code, new(reach.Row.Code, reach.Row.Water, end, upper, lower, reach.Line.Slice(upper, lower))))
                continue;
            if (reach.Line.Length + end < metres)
                foreach (var above in tributaries[reach.Row.Code])
                    pending.Enqueue((above, reach.Line.Length + end));
        }
        return found;
    }

    /// <summary>Metres along the water from a spot down to the place that the stretches were asked for; null when it does not flow there, or is too far.
    /// </summary>
    public double? MeasureDownstream(Spot spot, IReadOnlyDictionary<string, Stretch> above) =>
        above.GetValueOrDefault(spot.Code) is { } stretch && spot.Along >= stretch.Upper && spot.Along <= stretch.Lower
            ? reaches[spot.Code].Line.Length - spot.Along + stretch.End
            : null;

    public string GetRiverName(Spot spot) => reaches[spot.Code].Row.Water;

    /// <summary>Metres along the water from a spot to where the network ends.</summary>
    public double MeasureToEnd(Spot spot)
    {
        var (metres, visited) = (-spot.Along, new HashSet<string>());
        // Faulty data may contain a cycle.
        for (var code = spot.Code; code is not null && reaches.TryGetValue(code, out var reach) && visited.Add(code); code = reach.Row.Next)
            metres += reach.Line.Length;
        return metres;
    }

    private bool IsDrawnBackwards(Reach reach)
    {
        var (first, last) = (reach.Line.First, reach.Line.Last);
        if (reach.Row.Next is { } next && reaches.TryGetValue(next, out var below))
            return below.Line.FindNearest(first).Off < below.Line.FindNearest(last).Off;
        return tributaries[reach.Row.Code].FirstOrDefault() is { } above && above.Line.FindNearest(last).Off < above.Line.FindNearest(first).Off;
    }
}
