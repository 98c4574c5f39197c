namespace Qingjian.Registry.Contract;

/// <summary>For readers that need either a few sources or all.</summary>
public static class WantedSources
{
    /// <summary>Loads the sources with the given ids; all sources for null.</summary>
    public static async Task<IEnumerable<SourceEnterprise>> LoadSomeOrAll(this ISources sources, IReadOnlyCollection<string>? ids, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(sources);
        return ids is null ? await sources.AllEnterprises(ct) : (await sources.LoadEnterprises(ids, ct)).Values;
    }
}
