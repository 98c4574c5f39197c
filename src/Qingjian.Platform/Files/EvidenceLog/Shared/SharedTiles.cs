using Npgsql;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Tree;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.EvidenceLog.Shared;

/// <summary>The stored hashes of one tree in the database, a row for each tile of <see cref="TileFiles"/>. It caches what it read, so it serves only one query
/// or one transaction.</summary>
internal sealed class SharedTiles(Func<string, object[], NpgsqlCommand> sql, ITreeHash hash) : ITreeNodes
{
    private const int Width = 1 << TileFiles.Span;
    private readonly Dictionary<(int Level, long Place), byte[]> _read = [];
    private readonly HashSet<(int Level, long Place)> _grown = [];

    public ITreeHash Hash => hash;

    /// <exception cref="EvidenceLogBrokenException">The tiles do not cover this node.</exception>
    public TreeDigest Node(int level, long index)
    {
        var (tileLevel, below) = Math.DivRem(level, TileFiles.Span);
        var (place, first) = Math.DivRem(index << below, Width);
        return ComputeRoot(ReadHashes((tileLevel, place), (int)first + (1 << below))[((int)first * TreeDigest.Length)..]);
    }

    /// <summary>Adds a completed subtree, as <see cref="CompactRange"/> reports it.</summary>
    public void AddSubtree(int level, long index, TreeDigest node)
    {
        if (level % TileFiles.Span != 0)
            return;
        var tile = (level / TileFiles.Span, index / Width);
        _read[tile] = [.. index % Width == 0 ? [] : ReadHashes(tile, (int)(index % Width)), .. node.Span];
        _grown.Add(tile);
    }

    public async Task Write(CancellationToken ct)
    {
        const string upsertSql = """
            INSERT INTO platform_log_tile (tree, level, place, hashes) VALUES ($1, $2, $3, $4)
            ON CONFLICT (tree, level, place) DO UPDATE SET hashes = excluded.hashes
            """;
        foreach (var tile in _grown)
            await sql(upsertSql, [hash.Name, tile.Level, tile.Place, _read[tile]]).Run(ct);
        _grown.Clear();
        _read.Clear();
    }

    // The given number of hashes from the start of a tile.
    private ReadOnlySpan<byte> ReadHashes((int Level, long Place) tile, int count)
    {
        if (!_read.TryGetValue(tile, out var bytes))
        {
            var command = sql("SELECT hashes FROM platform_log_tile WHERE tree = $1 AND level = $2 AND place = $3", [hash.Name, tile.Level, tile.Place]);
            _read[tile] = bytes = command.ReadValue() as byte[] ?? [];
        }
        return bytes.Length >= count * TreeDigest.Length
            ? bytes.AsSpan(0, count * TreeDigest.Length)
            : throw new EvidenceLogBrokenException($"Tile {tile.Place} of level {tile.Level} of the {hash.Name} tree has fewer than {count} hashes.");
    }

    private TreeDigest ComputeRoot(ReadOnlySpan<byte> hashes) =>
        hashes.Length == TreeDigest.Length ? new(hashes) : hash.Node(ComputeRoot(hashes[..(hashes.Length / 2)]), ComputeRoot(hashes[(hashes.Length / 2)..]));
}
