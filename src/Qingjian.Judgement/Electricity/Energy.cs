namespace Qingjian.Judgement.Electricity;

/// <summary>Electricity used in a stretch of time.</summary>
/// <param name="Kwh">kWh, from each reading's power times the time that it covers.</param>
/// <param name="Covered">The share of the time that readings cover, 0 to 1.</param>
public readonly record struct Energy(decimal Kwh, decimal Covered)
{
    /// <summary>Energy between two instants.</summary>
    /// <param name="readings">In order of time; a reading before <paramref name="from"/> may still cover the start.</param>
    /// <param name="from">Beginning.</param>
    /// <param name="until">End, exclusive, after <paramref name="from"/>.</param>
    /// <param name="rule">Defines how long a reading stays valid.</param>
    public static Energy Between(IReadOnlyList<PowerReading> readings, DateTimeOffset from, DateTimeOffset until, ElectricityRule rule)
    {
        decimal kwh = 0;
        var covered = TimeSpan.Zero;
        for (var i = 0; i < readings.Count; i++)
        {
            var begin = readings[i].At < from ? from : readings[i].At;
            var end = readings[i].At + rule.Holds;
            if (i + 1 < readings.Count && readings[i + 1].At < end)
                end = readings[i + 1].At;
            if (end > until)
                end = until;
            if (end <= begin)
                continue;
            kwh += Math.Max(0, readings[i].Kw) * (end - begin).TotalHours.ToDecimal();
            covered += end - begin;
        }
        return new(decimal.Round(kwh, 3), Math.Min(1, decimal.Round((covered / (until - from)).ToDecimal(), 4)));
    }
}
