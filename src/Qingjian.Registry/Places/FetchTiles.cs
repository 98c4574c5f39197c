using System.Collections.Concurrent;
using Microsoft.Extensions.Caching.Memory;

namespace Qingjian.Registry.Places;

/// <summary>Fetches tiles of base maps, so that the key stays on the server and pages load nothing from outside. Tiles are cached, because a key has a daily
/// quota. A layer that keeps failing is paused for a while, so that nobody waits for it; the other layers continue.</summary>
internal sealed class FetchTiles : IDisposable
{
    private const int MaxFailuresInRow = 5;
    private const int MaxTileBytes = 2 * 1024 * 1024;
    private const int CacheEntryOverhead = 1024;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(30),
        CacheLifetime = TimeSpan.FromDays(7),
        LogInterval = TimeSpan.FromMinutes(5);

    private readonly IOptions<MapOptions> options;
    private readonly TimeProvider clock;
    private readonly HttpClient http,
        guardedHttp;
    private readonly ILogger<FetchTiles> log;
    private readonly MemoryCache cache;
    private readonly ConcurrentDictionary<string, Lazy<Task<Tile>>> pendingFetches = new();

    // Failure state by address and key, so that new settings are tried at once.
    private readonly ConcurrentDictionary<(string Address, string Key), Layer> layers = new();

    public FetchTiles(IOptions<MapOptions> options, TimeProvider clock, ILogger<FetchTiles> log)
    {
        (this.options, this.clock, this.log) = (options, clock, log);
        cache = new(new MemoryCacheOptions { SizeLimit = (long)options.Value.CacheMegabytes << 20, CompactionPercentage = 0.2 });
        (http, guardedHttp) = (CreateClient(new()), CreateClient(new OutboundConnection(options.Value.Networks).Guard(new(), httpsOnly: false)));

        static HttpClient CreateClient(SocketsHttpHandler handler)
        {
            // Redirects could carry the key elsewhere.
            (handler.AllowAutoRedirect, handler.PooledConnectionLifetime) = (false, TimeSpan.FromMinutes(5));
            // 天地图 treats a user agent containing "Mozilla" as a browser, and then refuses a server key.
            return new(handler)
            {
                DefaultRequestHeaders = { { "User-Agent", "Qingjian" } },
                Timeout = Timeout.InfiniteTimeSpan,
                MaxResponseContentBufferSize = MaxTileBytes,
            };
        }
    }

    /// <summary>The result of a fetch: a picture, no tile at that position, or a failure because the service refused or did not respond.</summary>
    internal sealed record Tile(byte[]? Picture, string Type, bool Failed)
    {
        public static readonly Tile None = new(Picture: null, "", Failed: false) { Why = "地图服务有答复，但未返回该图块。请核对地址、投影和级别。" };

        /// <summary>Why there is no picture, in Chinese and without the key.</summary>
        public string Why { get; init; } = "";

        public static Tile Failure(string why) => new(Picture: null, "", Failed: true) { Why = why };
    }

    private sealed record Cached(Tile Tile, DateTimeOffset At);

    private sealed class Layer
    {
        public int Failures { get; set; }
        public Tile? LastFailure { get; set; }
        public DateTimeOffset PausedUntil { get; set; }
        public DateTimeOffset LoggedAt { get; set; }
    }

    public async Task<Tile> GetTile(BaseMapOptions map, string address, int level, int column, int row, CancellationToken ct)
    {
        var url = BuildTileUrl(map, address, level, column, row);
        var cached = cache.Get<Cached>(url);
        if (cached is not null && clock.GetUtcNow() - cached.At < CacheLifetime)
            return cached.Tile;
        var layer = layers.GetOrAdd((address, map.Key), _ => new());
        lock (layer)
            if (layer.LastFailure is { } failure && clock.GetUtcNow() < layer.PausedUntil)
                return cached?.Tile ?? failure;
        var tile = await pendingFetches.GetOrAdd(url, _ => new(() => FetchAndCache(map, layer, url))).Value.WaitAsync(ct);
        return tile.Failed && cached is not null ? cached.Tile : tile;
    }

    /// <summary>Requests a tile directly from the service, ignoring the cache and any pause.</summary>
    public Task<Tile> FetchUncached(BaseMapOptions map, string address, int level, int column, int row, CancellationToken ct) =>
        RequestTile(map, new(BuildTileUrl(map, address, level, column, row)), ct);

    /// <summary>Why the last call of this process for a layer of the map failed; null when none did.</summary>
    public string? FindLastFault(BaseMapOptions map) =>
        (layers.GetValueOrDefault((map.Address, map.Key))?.LastFailure ?? layers.GetValueOrDefault((map.Names, map.Key))?.LastFailure)?.Why;

    private static string BuildTileUrl(BaseMapOptions map, string address, int level, int column, int row) =>
        address
            .Replace("{z}", (level + map.LevelShift).ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{x}", column.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{y}", row.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{key}", Uri.EscapeDataString(map.Key), StringComparison.Ordinal);

    // Several pages may wait for one call, so none of them cancels it.
    private async Task<Tile> FetchAndCache(BaseMapOptions map, Layer layer, string url)
    {
        try
        {
            var tile = await RequestTile(map, new(url), CancellationToken.None);
            if (tile.Picture is { } picture)
                cache.Set(url, new Cached(tile, clock.GetUtcNow()), new MemoryCacheEntryOptions { Size = picture.Length + CacheEntryOverhead });
            lock (layer)
                Count(map, layer, tile);
            return tile;
        }
        finally
        {
            pendingFetches.TryRemove(url, out _);
        }
    }

    private void Count(BaseMapOptions map, Layer layer, Tile tile)
    {
        var now = clock.GetUtcNow();
        (layer.LastFailure, layer.Failures) = tile.Failed ? (tile, layer.Failures + 1) : (null, 0);
        if (layer.Failures >= MaxFailuresInRow)
            (layer.Failures, layer.PausedUntil) = (0, now + Pause);
        if (tile.Failed && now - layer.LoggedAt >= LogInterval)
        {
            layer.LoggedAt = now;
            log.LogWarning("The base map {Map} gives no tile: {Why}", map.Name, tile.Why);
        }
    }

    private async Task<Tile> RequestTile(BaseMapOptions map, Uri address, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(options.Value.Patience);
        try
        {
            using var answer = await (map.Guarded ? guardedHttp : http).GetAsync(address, limit.Token);
            return TileAnswer.Read(answer.StatusCode, await answer.Content.ReadAsByteArrayAsync(limit.Token), address, map.Key);
        }
        catch (Exception fault) when (fault is HttpRequestException || fault is OperationCanceledException && !ct.IsCancellationRequested)
        {
            return Tile.Failure(
                fault.InnerException is RefusedAddressException refusedAddress
                    ? $"{refusedAddress.Message}。"
                    : "服务器无法连接地图服务。请核对地址，并确认服务器能访问该服务；天地图需要访问互联网。"
            );
        }
    }

    public void Dispose()
    {
        http.Dispose();
        guardedHttp.Dispose();
        cache.Dispose();
    }
}
