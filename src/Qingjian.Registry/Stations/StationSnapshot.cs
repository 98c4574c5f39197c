using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Stations;

/// <summary>The registry's stations as one immutable table, replaced as a whole. Readers take no lock.</summary>
internal sealed class StationSnapshot(
    IServiceScopeFactory scopes,
    MainDatabase database,
    SecretBox secrets,
    ClusterNotifications notifications,
    ILogger<StationSnapshot> log
) : IStations, IDisposable
{
    private sealed record Table(
        IReadOnlyCollection<Station> OfEnterprises,
        List<Station> Others,
        Dictionary<string, Station>.AlternateLookup<ReadOnlySpan<char>> BySpan,
        Dictionary<string, Station[]> ByOutlet,
        long Generation
    );

    public const string Topic = "stations";
    private const int MaxMnLength = 64;
    private readonly StoredStations stored = new(database, secrets, log);
    private readonly SemaphoreSlim mutex = new(1, 1);
    private volatile Table table = BuildTable([], [], 0);
    private (HashSet<StationShares.Stamp> Own, string Others) stamps = ([], "");

    public IReadOnlyCollection<Station> All => table.OfEnterprises;

    public IReadOnlyCollection<Station> Others => table.Others;

    public long Generation => table.Generation;

    public Station? Find(ReadOnlySpan<char> mn) => table.BySpan.TryGetValue(mn, out var station) ? station : null;

    public Station? Find(ReadOnlySpan<byte> mn)
    {
        if (mn.Length > MaxMnLength)
            return null;
        Span<char> text = stackalloc char[MaxMnLength];
        var length = Encoding.ASCII.GetChars(mn, text);
        return Find(text[..length]);
    }

    public IReadOnlyList<Station> ListForOutlet(string outletId) => table.ByOutlet.GetValueOrDefault(outletId, []);

    public void Dispose() => mutex.Dispose();

    public Task Reload(CancellationToken ct)
    {
        notifications.Notify(Topic);
        return Load(force: true, ct);
    }

    public Task Refresh(CancellationToken ct)
    {
        notifications.Notify(Topic);
        return ReloadIfChanged(ct);
    }

    /// <summary>After an action on one source: reads its stations, without querying the database for the others.</summary>
    public async Task RefreshOf(string enterpriseId, CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            if (await stored.LoadOfEnterprise(enterpriseId, ct) is not { Count: > 0 } loaded)
                return;
            table = BuildTable(MergeStations([], loaded), table.Others, table.Generation + 1);
            // Marks the share as changed so that the next check reads it again: an undone import may bring the old sums back.
            stamps.Own.Add(new(StationShares.GetShare(enterpriseId), "", 0, 0));
        }
        finally
        {
            mutex.Release();
        }
        notifications.Notify(Topic);
    }

    /// <summary>Reads again only where some monitor, binding, outlet, enterprise or other logger was written since, by any node.</summary>
    public Task ReloadIfChanged(CancellationToken ct) => Load(force: false, ct);

    private async Task Load(bool force, CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            await using var scope = scopes.AsSystem();
            var providers = scope.ServiceProvider.GetServices<IOtherLoggers>().ToList();
            var current = (Own: await StationShares.LoadStamps(database, ct), Others: "");
            foreach (var provider in providers)
                current.Others += $"/{await provider.ReadStamp(ct)}";
            var changedShares = current.Own.Except(stamps.Own).Concat(stamps.Own.Except(current.Own)).Select(stamp => stamp.Share).ToHashSet();
            if (!force && changedShares.Count == 0 && current.Others == stamps.Others)
                return;
            var others = new List<Station>();
            foreach (var provider in providers)
                others.AddRange(await provider.Read(ct));
            var own = force ? await stored.LoadAll(ct) : MergeStations(changedShares, await stored.LoadInShares(changedShares, ct));
            (table, stamps) = (BuildTable(own, others, table.Generation + 1), current);
        }
        finally
        {
            mutex.Release();
        }
    }

    // Merges reloaded stations into the list, each in its old position. A station of a fully reloaded share that was not returned is removed.
    private List<Station> MergeStations(HashSet<string> shares, List<Station> loaded)
    {
        var (fresh, all) = (loaded.ToDictionary(station => station.MonitorId), new List<Station>(All.Count + loaded.Count));
        foreach (var station in All)
            if (fresh.Remove(station.MonitorId, out var newer) || !shares.Contains(StationShares.GetShare(station.EnterpriseId)))
                all.Add(newer ?? station);
        all.AddRange(fresh.Values);
        return all;
    }

    private static Table BuildTable(List<Station> stations, List<Station> others, long generation)
    {
        var byMn = new Dictionary<string, Station>(stations.Count + others.Count, StringComparer.OrdinalIgnoreCase);
        var byOutlet = new Dictionary<string, Station[]>(stations.Count);
        // Two nodes may assign one MN at the same moment; the enterprise's logger then wins.
        foreach (var station in stations.Concat(others))
            if (byMn.TryAdd(station.Mn, station))
                foreach (var binding in station.Bindings)
                    byOutlet[binding.OutletId] = byOutlet.TryGetValue(binding.OutletId, out var outletStations)
                        ? [.. outletStations.UnionBy([station], each => each.Mn).OrderBy(each => each.Mn, StringComparer.Ordinal)]
                        : [station];
        return new(stations, others, byMn.GetAlternateLookup<ReadOnlySpan<char>>(), byOutlet, generation);
    }
}
