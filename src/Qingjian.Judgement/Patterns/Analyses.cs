namespace Qingjian.Judgement.Patterns;

/// <summary>The analyses behind the hours of a water factor. An analyser that works in cycles sends nothing between two analyses, or carries the last value on:
/// neither makes a further analysis (ruling M53).</summary>
internal static class Analyses
{
    private const int MinStretches = 3;

    /// <summary>Indexes of the hours that have their own analysis, in order, and the usual number of hours between two analyses.</summary>
    internal static (IReadOnlyList<int> At, int Apart) Of(IReadOnlyList<SeriesHour> hours)
    {
        var valued = Enumerable.Range(0, hours.Count).Where(at => hours[at].Value is not null).ToList();
        var stretches = Stretches(hours, valued);
        // Without sampling times, the usual length of a run of equal values shows how long an analysis is carried forward.
        var carried = stretches.Count < MinStretches ? 1 : Middle([.. stretches.Select(stretch => stretch.Count)]);
        var own = stretches.SelectMany(stretch => stretch.Where((at, n) => hours[at].Sample is null ? n % carried == 0 : n == 0)).ToList();
        var apart = own.Count < 2 ? 1 : Middle([.. own.Zip(own.Skip(1), (one, next) => (int)(hours[next].Start - hours[one].Start).TotalHours)]);
        return (own, apart);
    }

    // Groups successive hours that may hold one analysis: those with the same sampling time or, where none is sent, the same value.
    private static List<List<int>> Stretches(IReadOnlyList<SeriesHour> hours, List<int> valued)
    {
        var stretches = new List<List<int>>();
        foreach (var at in valued)
            if (
                stretches is [.., var last]
                && hours[last[^1]] is var before
                && before.Start.AddHours(1) == hours[at].Start
                && before.Sample == hours[at].Sample
                && (before.Sample is not null || before.Value == hours[at].Value)
            )
                last.Add(at);
            else
                stretches.Add([at]);
        return stretches;
    }

    private static int Middle(List<int> numbers)
    {
        numbers.Sort();
        return numbers[(numbers.Count - 1) / 2];
    }
}
