using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Quality;

/// <summary>Finds the suspect hours in some days of one air station.</summary>
/// <param name="readings">Oldest first.</param>
internal sealed class StationHours(IReadOnlyList<SiteReading> readings, StationReview rules, AmbientLaw standards)
{
    private readonly ILookup<DateOnly, SiteReading> days = readings.ToLookup(reading => BeijingTime.DayOf(reading.At));
    private readonly ILookup<DateOnly, SuspectHours> ownSuspects = (
        from hit in FindInvertedHours(readings, rules).Concat(rules.Pollutants.SelectMany(rule => FindConstantHours(readings, rule, rules)))
        group HourOf(hit.At) by (Day: BeijingTime.DayOf(hit.At), hit.Cause, hit.Code)
    ).ToLookup(same => same.Key.Day, same => new SuspectHours(same.Key.Cause, same.Key.Code, [.. same]));
    private readonly Dictionary<DateOnly, Dictionary<string, decimal>> comparableByDay = [];

    /// <param name="neighbours">The nearest first.</param>
    public List<SuspectHours> FindSuspects(DateOnly day, IReadOnlyList<StationHours> neighbours) =>
        [
            .. ownSuspects[day],
            .. from rule in rules.Pollutants
            where GetComparableMeans(day).ContainsKey(rule.Code)
            let others = neighbours
                .Select(other => other.GetComparableMeans(day))
                .Where(means => means.ContainsKey(rule.Code))
                .Select(means => means[rule.Code])
                .ToList()
            where rules.IsOutlying(rule, GetComparableMeans(day)[rule.Code], others)
            let hours = days[day].Where(reading => reading.Values.ContainsKey(rule.Code)).Select(reading => HourOf(reading.At))
            select new SuspectHours(SuspectCause.Outlying, rule.Code, [.. hours], EvaluationRules.Percentile(others, 50)),
        ];

    /// <summary>Calculates the values of a day without the given suspect hours.</summary>
    public Dictionary<string, decimal> MeansWithout(DateOnly day, IEnumerable<SuspectHours> suspects)
    {
        var excluded = suspects.SelectMany(each => each.Hours.Select(hour => (hour, each.Code))).ToHashSet();
        var hours = days[day]
            .ToDictionary(
                reading => HourOf(reading.At),
                reading =>
                    excluded.Count == 0 ? reading.Values : reading.Values.Where(pair => !excluded.Contains((HourOf(reading.At), pair.Key))).ToDictionary()
            );
        return standards.Air(day).Body.EvaluateDay(hours).Parts.ToDictionary(part => part.Code, part => part.Concentration);
    }

    // Stations are compared without the hours that are already suspect from the station's own data.
    private Dictionary<string, decimal> GetComparableMeans(DateOnly day) =>
        comparableByDay.TryGetValue(day, out var means) ? means : comparableByDay[day] = MeansWithout(day, ownSuspects[day]);

    private static int HourOf(DateTimeOffset at) => BeijingTime.ClockOf(at).Hour;

    // There is no way to tell which of the two instruments is wrong, so both values are held for review.
    private static IEnumerable<(SuspectCause Cause, string Code, DateTimeOffset At)> FindInvertedHours(
        IReadOnlyList<SiteReading> readings,
        StationReview rules
    ) =>
        from reading in readings
        where
            reading.Values.TryGetValue(AirEvaluation.FineParticles, out var fine)
            && reading.Values.TryGetValue(AirEvaluation.Particles, out var all)
            && rules.IsInverted(fine, all)
        from code in new[] { AirEvaluation.FineParticles, AirEvaluation.Particles }
        select (SuspectCause.Inverted, code, reading.At);

    private static IEnumerable<(SuspectCause Cause, string Code, DateTimeOffset At)> FindConstantHours(
        IReadOnlyList<SiteReading> readings,
        StationReview.Pollutant rule,
        StationReview rules
    )
    {
        // Gases may stay at their detection floor for weeks. Particles do not, so at the floor they are allowed the longest constant time of any pollutant.
        int? hoursAtFloor = rule.Code is AirEvaluation.FineParticles or AirEvaluation.Particles ? rules.Pollutants.Max(each => each.ConstantHours) : null;
        var series = readings
            .Where(reading => reading.Values.ContainsKey(rule.Code))
            .Select(reading => (reading.At, Value: reading.Values[rule.Code]))
            .ToList();
        for (int first = 0, next = 1; first < series.Count; first = next++)
        {
            while (next < series.Count && series[next].Value == series[first].Value && series[next].At <= series[next - 1].At.AddHours(1 + rules.BridgedHours))
                next++;
            if (next - first >= (series[first].Value > rule.DetectionFloor ? rule.ConstantHours : hoursAtFloor))
                for (var at = first; at < next; at++)
                    yield return (SuspectCause.Constant, rule.Code, series[at].At);
        }
    }
}
