using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Stations;

/// <summary>The registry's stations as one immutable table, replaced as a whole. Readers take no lock.</summary>
internal sealed class StationSnapshot(IServiceScopeFactory scopes, MainDatabase database, SecretBox secrets, ClusterNotifications news, ILogger<StationSnapshot> log)
    : IStations,
        IDisposable
{
    private sealed record Table(
        IReadOnlyCollection<Station> OfEnterprises,
        List<Station> Others,
        Dictionary<string, Station>.AlternateLookup<ReadOnlySpan<char>> BySpan,
        Dictionary<string, Station[]> ByOutlet,
        long Generation
    );

    public const string Topic = "stations";
    private const int LongestMn = 64;
    private readonly StoredStations stored = new(database, secrets, log);
    private readonly SemaphoreSlim mutex = new(1, 1);
    private volatile Table table = Make([], [], 0);
    private (HashSet<StationShares.Stamp> Own, string Others) stamps = ([], "");

    public IReadOnlyCollection<Station> All => table.OfEnterprises;

    public IReadOnlyCollection<Station> Others => table.Others;

    public long Generation => table.Generation;

    public Station? Find(ReadOnlySpan<char> mn) => table.BySpan.TryGetValue(mn, out var station) ? station : null;

    public Station? Find(ReadOnlySpan<byte> mn)
    {
        if (mn.Length > LongestMn)
            return null;
        Span<char> text = stackalloc char[LongestMn];
        var length = Encoding.ASCII.GetChars(mn, text);
        return Find(text[..length]);
    }

    public IReadOnlyList<Station> SpeakingFor(string outletId) => table.ByOutlet.GetValueOrDefault(outletId, []);

    public void Dispose() => mutex.Dispose();

    public Task Reload(CancellationToken ct)
    {
        news.Notify(Topic);
        return Load(always: true, ct);
    }

    public Task Refresh(CancellationToken ct)
    {
        news.Notify(Topic);
        return ReloadIfChanged(ct);
    }

    /// <summary>After an action on one source: reads its stations, without querying the database for the others.</summary>
    public async Task RefreshOf(string enterpriseId, CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            if (await stored.OfEnterprise(enterpriseId, ct) is not { Count: > 0 } read)
                return;
            table = Make(Replace([], read), table.Others, table.Generation + 1);
            // Marks the share as changed so that the next check reads it again: an undone import may bring the old sums back.
            stamps.Own.Add(new(StationShares.Of(enterpriseId), "", 0, 0));
        }
        finally
        {
            mutex.Release();
        }
        news.Notify(Topic);
    }

    /// <summary>Reads again only where some monitor, binding, outlet, enterprise or other logger was written since, by any node.</summary>
    public Task ReloadIfChanged(CancellationToken ct) => Load(always: false, ct);

    private async Task Load(bool always, CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            await using var scope = scopes.AsSystem();
            var keepers = scope.ServiceProvider.GetServices<IOtherLoggers>().ToList();
            var now = (Own: await StationShares.Stamps(database, ct), Others: "");
            foreach (var keeper in keepers)
                now.Others += $"/{await keeper.Stamp(ct)}";
            var changed = now.Own.Except(stamps.Own).Concat(stamps.Own.Except(now.Own)).Select(stamp => stamp.Share).ToHashSet();
            if (!always && changed.Count == 0 && now.Others == stamps.Others)
                return;
            var others = new List<Station>();
            foreach (var keeper in keepers)
                others.AddRange(await keeper.Read(ct));
            var own = always ? await stored.All(ct) : Replace(changed, await stored.InShares(changed, ct));
            (table, stamps) = (Make(own, others, table.Generation + 1), now);
        }
        finally
        {
            mutex.Release();
        }
    }

    // Merges reloaded stations into the list, each in its old position. A station of a fully reloaded share that was not returned is removed.
    private List<Station> Replace(HashSet<string> shares, List<Station> read)
    {
        var (fresh, all) = (read.ToDictionary(station => station.MonitorId), new List<Station>(All.Count + read.Count));
        foreach (var station in All)
            if (fresh.Remove(station.MonitorId, out var newer) || !shares.Contains(StationShares.Of(station.EnterpriseId)))
                all.Add(newer ?? station);
        all.AddRange(fresh.Values);
        return all;
    }

    private static Table Make(List<Station> stations, List<Station> others, long generation)
    {
        var byMn = new Dictionary<string, Station>(stations.Count + others.Count, StringComparer.OrdinalIgnoreCase);
        var byOutlet = new Dictionary<string, Station[]>(stations.Count);
        // Two nodes may assign one MN at the same moment; the enterprise's logger then wins.
        foreach (var station in stations.Concat(others))
            if (byMn.TryAdd(station.Mn, station))
                foreach (var binding in station.Bindings)
                    byOutlet[binding.OutletId] = byOutlet.TryGetValue(binding.OutletId, out var beside)
                        ? [.. beside.UnionBy([station], each => each.Mn).OrderBy(each => each.Mn, StringComparer.Ordinal)]
                        : [station];
        return new(stations, others, byMn.GetAlternateLookup<ReadOnlySpan<char>>(), byOutlet, generation);
    }
}
