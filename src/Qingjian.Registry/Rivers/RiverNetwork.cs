namespace Qingjian.Registry.Rivers;

/// <summary>All reaches as they flow into each other: who lies upstream of a place, and how far along the water.</summary>
internal sealed class RiverNetwork
{
    /// <summary>What lies farther from every reach belongs to none.</summary>
    public const double FarthestOff = 2_000;

    /// <summary>How near the end of a reach a place lies where it flows into the next, in metres.</summary>
    private const double Meeting = 50;

    private readonly Dictionary<string, Reach> reaches;
    private readonly ILookup<string, Reach> into;

    private sealed record Reach(RiverReach Row, RiverLine Line)
    {
        // Saves measuring the whole line where it is far away.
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
        into = reaches.Values.Where(reach => reach.Row.Next is not null).ToLookup(reach => reach.Row.Next!);
        // Public data are not always drawn the way the water flows.
        foreach (var reach in reaches.Values.ToList())
            if (FlowsBack(reach))
                reaches[reach.Row.Code] = reach with { Line = reach.Line.Reversed() };
        into = reaches.Values.Where(reach => reach.Row.Next is not null).ToLookup(reach => reach.Row.Next!);
    }

    public static async Task<RiverNetwork> Read(RegistryDb db, CancellationToken ct) => new(await db.RiverReaches.AsNoTracking().ToListAsync(ct));

    /// <summary>A place on the water.</summary>
    /// <param name="Code">Its reach.</param>
    /// <param name="Along">Metres from the beginning of the reach.</param>
    internal sealed record Spot(string Code, double Along);

    /// <summary>A reach upstream, or the part of it that is near enough.</summary>
    /// <param name="End">Metres along the water from the end of the reach to the place asked about.</param>
    /// <param name="Upper">Where the part begins, in metres from the beginning of the reach.</param>
    /// <param name="Lower">Where it ends.</param>
    internal sealed record Stretch(string Code, string Water, double End, double Upper, double Lower, IReadOnlyList<Coordinates> Line);

    /// <summary>Where a place lies on the nearest water; null when all is farther than <see cref="FarthestOff"/>.</summary>
    public Spot? Find(Coordinates place)
    {
        var spot = reaches
            .Values.Where(reach => reach.IsNear(place))
            .Select(reach => (reach.Row.Code, At: reach.Line.Nearest(place)))
            .Where(each => each.At.Off <= FarthestOff)
            .OrderBy(each => each.At.Off)
            .Select(each => new Spot(each.Code, each.At.Along))
            .FirstOrDefault();
        // Where reaches meet, a place belongs to the one that takes them all up.
        return spot is not null && reaches[spot.Code] is { Row.Next: { } next } own && reaches.ContainsKey(next) && own.Line.Length - spot.Along < Meeting
            ? new(next, 0)
            : spot;
    }

    /// <summary>All water that reaches a spot within some metres, that of its own reach first.</summary>
    public IReadOnlyDictionary<string, Stretch> Above(Spot spot, double metres)
    {
        var found = new Dictionary<string, Stretch>();
        var open = new Queue<(Reach Reach, double End)>();
        var own = reaches[spot.Code];
        // Its end lies behind the spot.
        open.Enqueue((own, spot.Along - own.Line.Length));
        while (open.TryDequeue(out var next))
        {
            var (reach, end) = next;
            var (upper, lower) = (Math.Max(0, reach.Line.Length + end - metres), Math.Min(reach.Line.Length, reach.Line.Length + end));
            // Faulty data may flow in a ring.
            if (!found.TryAdd(reach.Row.Code, new(reach.Row.Code, reach.Row.Water, end, upper, lower, reach.Line.Between(upper, lower))))
                continue;
            if (reach.Line.Length + end < metres)
                foreach (var above in into[reach.Row.Code])
                    open.Enqueue((above, reach.Line.Length + end));
        }
        return found;
    }

    /// <summary>Metres along the water from a spot down to the place that the stretches were asked for; null when it does not flow there, or is too far.
    /// </summary>
    public double? Down(Spot spot, IReadOnlyDictionary<string, Stretch> above) =>
        above.GetValueOrDefault(spot.Code) is { } stretch && spot.Along >= stretch.Upper && spot.Along <= stretch.Lower
            ? reaches[spot.Code].Line.Length - spot.Along + stretch.End
            : null;

    public string WaterOf(Spot spot) => reaches[spot.Code].Row.Water;

    /// <summary>Metres along the water from a spot to where the network ends.</summary>
    public double ToEnd(Spot spot)
    {
        var (metres, passed) = (-spot.Along, new HashSet<string>());
        // Faulty data may flow in a ring.
        for (var code = spot.Code; code is not null && reaches.TryGetValue(code, out var reach) && passed.Add(code); code = reach.Row.Next)
            metres += reach.Line.Length;
        return metres;
    }

    private bool FlowsBack(Reach reach)
    {
        var (first, last) = (reach.Line.First, reach.Line.Last);
        if (reach.Row.Next is { } next && reaches.TryGetValue(next, out var below))
            return below.Line.Nearest(first).Off < below.Line.Nearest(last).Off;
        return into[reach.Row.Code].FirstOrDefault() is { } above && above.Line.Nearest(last).Off < above.Line.Nearest(first).Off;
    }
}
