namespace Qingjian.Ambient.Tracing;

/// <summary>Whether and how fast the emissions of a mouth reach the site. It has no side effects.</summary>
/// <param name="Share">From 0, if nothing reached the site from the mouth, to 1, if its emissions did in every hour of the rise.</param>
/// <param name="Speed">Metres a second.</param>
internal sealed record Approach(double Metres, string Where, double Share, double Speed, IReadOnlyList<TraceReason> Reasons)
{
    public double Hours => Metres / Speed / 3600;

    /// <summary>The range of whole hours by which the site may lag behind the mouth. The lag is zero for a mouth whose emissions did not reach the
    /// site.</summary>
    public (int Least, int Most) LagRange(Medium medium, TracingRules rules)
    {
        var max = Share == 0 ? 0 : Math.Min(rules.CarrierOf(medium).LongestLagHours, (int)Math.Ceiling(Hours * rules.SpeedSpread));
        return (Math.Min(max, (int)(Hours / rules.SpeedSpread)), max);
    }

    /// <summary>Degrees between two directions, 0 to 180.</summary>
    public static double AngleBetween(double one, double other) => Math.Abs((one - other + 540) % 360 - 180);

    public static string FormatDistance(double metres) => metres < 995 ? $"{Math.Round(metres / 10) * 10:0}米" : $"{metres / 1000:0.#}公里";

    /// <param name="hours">The wind of the hours that are weighed.</param>
    public static Approach ByWind(Coordinates site, Coordinates mouth, List<TraceWind> hours, TracingRules rules)
    {
        var (metres, direction, rule) = (site.MetresTo(mouth), site.DegreesTo(mouth), rules.Wind);
        var windyHours = hours.FindAll(hour => hour.From is not null);
        var upwind = windyHours.FindAll(hour => AngleBetween(hour.From!.Value, direction) <= rule.HalfSector);
        var calm = hours.Count(hour => hour.Calm);
        var (nearCalmHours, unknown) = (metres <= rule.CalmKilometres * 1000 ? calm : 0, hours.Count - windyHours.Count - calm);
        var share = (upwind.Count + rule.UndirectedShare * (nearCalmHours + unknown)) / hours.Count;

        var reasons = new List<TraceReason>();
        List<string> ways = [];
        if (upwind.Count > 0)
            ways.Add(upwind.Count == hours.Count ? $"这{hours.Count}个小时均处于上风向" : $"{hours.Count}个小时中有{upwind.Count}个处在上风向");
        if (nearCalmHours > 0)
            ways.Add($"静风{nearCalmHours}个小时，近处的排放会在站点周围积聚");
        if (unknown > 0)
            ways.Add($"有{unknown}个小时没有风向，不能排除");
        if (ways.Count > 0)
            reasons.Add(new(string.Join('；', ways), (int)Math.Round(rules.Scoring.OnTheWay * share)));
        if (windyHours.Count - upwind.Count is > 0 and var otherWindHours)
        {
            var downwind = windyHours.TrueForAll(hour => AngleBetween(hour.From!.Value, direction) >= 180 - 2 * rule.HalfSector);
            reasons.Add(new(downwind ? "处在下风向，其排放向远离站点的方向扩散" : $"有{otherWindHours}个小时不处于上风向", 0, Against: true));
        }
        if (calm > nearCalmHours)
            reasons.Add(new($"静风时，{rule.CalmKilometres}公里以外的排放难以到达站点", 0, Against: true));
        var speed = upwind.Average(hour => hour.Speed) ?? (nearCalmHours > 0 ? rule.CalmBelow : rules.ByAir.UsualSpeed);
        return new(metres, Compass.ToWord(direction) + FormatDistance(metres), share, speed, reasons);
    }

    /// <param name="metresAlongRiver">Metres along the water; null where the mouth does not drain to the site.</param>
    public static Approach ByRiver(Coordinates site, Coordinates mouth, double? metresAlongRiver, double speed, TracingRules rules) =>
        metresAlongRiver is { } metres
            ? new(metres, $"上游{FormatDistance(metres)}", 1, speed, [new("位于断面上游，排水流经断面", rules.Scoring.OnTheWay)])
            : new(
                site.MetresTo(mouth),
                Compass.ToWord(site.DegreesTo(mouth)) + FormatDistance(site.MetresTo(mouth)),
                0,
                speed,
                [new("不在断面上游的溯源河段上", 0, Against: true)]
            );
}
