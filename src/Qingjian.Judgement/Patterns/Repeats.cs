namespace Qingjian.Judgement.Patterns;

/// <summary>How usual it is for a factor to repeat a value. Coarse instruments and values near their floor do so for days.</summary>
internal static class Repeats
{
    private const int Neighbours = 100,
        MaxLearntRepeats = 3;

    // The weight of the history against the run itself, in hours.
    private const double PriorWeight = 20;

    /// <summary>Orders of magnitude by which so many repeats at a level are less likely than none, judged by the hours before that lay nearest to it.</summary>
    /// <param name="before">The hours before.</param>
    /// <param name="level">The value that is repeated.</param>
    /// <param name="width">Values that differ by no more are the same.</param>
    /// <param name="repeats">How often it was repeated.</param>
    internal static double Rarity(ReadOnlySpan<double> before, double level, double width, int repeats)
    {
        // Only the beginning of a run is learnt from; otherwise one frozen day would excuse the next.
        var trainingValues = before.ToArray();
        for (var (at, run) = (1, 0); at < before.Length; at++)
            if ((run = before[at] == before[at - 1] ? run + 1 : 0) >= MaxLearntRepeats)
                trainingValues[at] = double.NaN;
        var near = Robust.DistanceQuantile(trainingValues, Math.Min(1, (double)Neighbours / Math.Max(1, Robust.CountKnown(trainingValues))), level);
        var (pairs, same) = (0, 0);
        for (var at = 1; at < before.Length; at++)
        {
            if (!(Math.Abs(trainingValues[at - 1] - level) <= near) || double.IsNaN(before[at]))
                continue;
            pairs++;
            same += Math.Abs(before[at] - before[at - 1]) <= width * 1.001 ? 1 : 0;
        }
        // Repeats come in runs: each makes the next likelier (Pólya's urn, begun with the share that was seen).
        var (share, rarity) = ((same + 0.2) / (pairs + 10), 0.0);
        for (var seen = 0; seen < repeats; seen++)
            rarity -= Math.Log10((share * PriorWeight + seen) / (PriorWeight + seen));
        return rarity;
    }
}
