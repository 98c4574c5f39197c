namespace Qingjian.Insight.Portraits;

/// <summary>Where one value stands among those of its peers.</summary>
/// <param name="Percentile">Percent of the others with a lower value, the equal ones counting half.</param>
/// <param name="Above">How many have a higher one.</param>
/// <param name="Below">How many have a lower one.</param>
/// <param name="Of">How many peers have a value, including the subject itself.</param>
/// <param name="Median">The median of those values.</param>
internal sealed record PeerRank(int Percentile, int Above, int Below, int Of, decimal Median);

/// <summary>Subjects that are compared with one another, trait by trait.</summary>
internal sealed class PeerGroup
{
    /// <summary>With fewer values, or fewer traits in common, a comparison says nothing.</summary>
    private const int MinComparable = 3;

    private readonly Dictionary<string, PeerRank?[]> ranks;
    private readonly List<decimal[]> sortedValues = [];

    public PeerGroup(IReadOnlyList<PortraitSubject> subjects, IReadOnlyList<TraitValues> traits)
    {
        (Sitters, ranks) = (subjects, subjects.ToDictionary(subject => subject.Key, _ => new PeerRank?[traits.Count]));
        foreach (var (at, trait) in traits.Index())
        {
            var byValue = subjects.GroupBy(trait.GetValue).Where(same => same.Key is not null).OrderBy(same => same.Key).ToList();
            decimal[] values = [.. byValue.SelectMany(same => same.Select(_ => same.Key!.Value))];
            sortedValues.Add(values);
            var (below, all) = (0, values.Length);
            foreach (var same in all < MinComparable ? [] : byValue)
            {
                var equal = same.Count();
                var percentile = (int)Math.Round(100 * (below + (equal - 1) / 2m) / (all - 1), MidpointRounding.AwayFromZero);
                var rank = new PeerRank(percentile, all - below - equal, below, all, (values[(all - 1) / 2] + values[all / 2]) / 2);
                foreach (var subject in same)
                    ranks[subject.Key][at] = rank;
                below += equal;
            }
        }
    }

    public IReadOnlyList<PortraitSubject> Sitters { get; }

    /// <summary>One rank for each trait; null if the subject, or too many of its peers, have no value.</summary>
    public IReadOnlyList<PeerRank?> GetRanks(PortraitSubject subject) => ranks[subject.Key];

    /// <summary>The values of a trait in ascending order, sampled evenly if there are more than the maximum.</summary>
    public IReadOnlyList<decimal> SampleValues(int trait, int max) =>
        sortedValues[trait] is var all && all.Length <= max
            ? all
            : [.. Enumerable.Range(0, max).Select(at => all[(int)((long)at * (all.Length - 1) / (max - 1))])];

    /// <summary>The others by the mean distance of their percentiles, the nearest first.</summary>
    public IEnumerable<(PortraitSubject Peer, double Distance)> ListNearest(PortraitSubject subject) =>
        from peer in Sitters
        where peer != subject
        let gaps = GetRanks(subject).Zip(GetRanks(peer), (one, other) => one?.Percentile - other?.Percentile).OfType<int>().Select(Math.Abs).ToList()
        where gaps.Count >= MinComparable
        orderby gaps.Average(), gaps.Count descending, peer.Name
        select (peer, gaps.Average());
}
