namespace Qingjian.Judgement.Patterns;

/// <summary>The analyses behind the hours of a water factor. An analyser that works in cycles sends nothing between two analyses, or carries the last value on:
/// neither makes a further analysis (ruling M53).</summary>
internal static class Analyses
{
    private const int MinStretches = 3;

    /// <summary>Indexes of the hours that have their own analysis, in order, and the usual number of hours between two analyses.</summary>
    internal static (IReadOnlyList<int> At, int Apart) FindAnalysisHours(IReadOnlyList<SeriesHour> hours)
    {
        var indexesWithValue = Enumerable.Range(0, hours.Count).Where(at => hours[at].Value is not null).ToList();
        var stretches = GroupIntoStretches(hours, indexesWithValue);
        // Without sampling times, the usual length of a run of equal values shows how long an analysis is carried forward.
        var carriedHours = stretches.Count < MinStretches ? 1 : LowerMedian([.. stretches.Select(stretch => stretch.Count)]);
        var analysisIndexes = stretches.SelectMany(stretch => stretch.Where((at, n) => hours[at].Sample is null ? n % carriedHours == 0 : n == 0)).ToList();
        var apart =
            analysisIndexes.Count < 2
                ? 1
                : LowerMedian([.. analysisIndexes.Zip(analysisIndexes.Skip(1), (one, next) => (int)(hours[next].Start - hours[one].Start).TotalHours)]);
        return (analysisIndexes, apart);
    }

    // Groups successive hours that may hold one analysis: those with the same sampling time or, where none is sent, the same value.
    private static List<List<int>> GroupIntoStretches(IReadOnlyList<SeriesHour> hours, List<int> indexesWithValue)
    {
        var stretches = new List<List<int>>();
        foreach (var at in indexesWithValue)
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

    private static int LowerMedian(List<int> numbers)
    {
        numbers.Sort();
        return numbers[(numbers.Count - 1) / 2];
    }
}
