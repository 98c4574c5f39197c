namespace Qingjian.Platform.Core.Corrections;

/// <summary>Finds the likely double of each row of an import: among the open matters, and among the rows above it.</summary>
public sealed class KnownMatters
{
    // A row is compared with only this many of the latest matters of its enterprise or county, so that the time grows linearly with the rows.
    private const int MaxCompared = 200;
    private readonly Dictionary<string, List<(string Name, DoubleEntries.ComparableMatter Matter)>> mattersByKey = [];

    /// <param name="open">The stored matters, each with its number.</param>
    public KnownMatters(IEnumerable<(string Number, EnteredMatter Matter)> open)
    {
        ArgumentNullException.ThrowIfNull(open);
        foreach (var (number, matter) in open)
            GetGroup(matter).Add((number, new(matter)));
    }

    /// <summary>Remembers a row under a name, and gives the name of the matter that it may repeat; null where there is none.</summary>
    public string? Note(string name, EnteredMatter matter)
    {
        ArgumentNullException.ThrowIfNull(matter);
        var (others, row) = (GetGroup(matter), new DoubleEntries.ComparableMatter(matter));
        var doubleName = others.TakeLast(MaxCompared).Where(other => row.IsLike(other.Matter)).Select(other => other.Name).FirstOrDefault();
        others.Add((name, row));
        return doubleName;
    }

    private List<(string Name, DoubleEntries.ComparableMatter Matter)> GetGroup(EnteredMatter matter)
    {
        var key = matter.EnterpriseId ?? matter.Division ?? "";
        return mattersByKey.TryGetValue(key, out var some) ? some : mattersByKey[key] = [];
    }
}
