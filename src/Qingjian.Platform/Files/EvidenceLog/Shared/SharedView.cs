using Npgsql;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;
using Qingjian.Platform.Files.EvidenceLog.Suites;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.EvidenceLog.Shared;

/// <summary>A snapshot of a cluster's log at the moment this object was created.</summary>
internal sealed class SharedView : ISignedLog
{
    private readonly Func<string, object[], NpgsqlCommand> _sql;
    private readonly List<Tree> _trees;

    private sealed record Tree(SharedTiles Tiles, byte[] Note, string Keys, DateTimeOffset SignedAt);

    /// <param name="sql">Makes a command, of the pool or within a transaction.</param>
    public SharedView(Func<string, object[], NpgsqlCommand> sql)
    {
        _sql = sql;
        _trees = sql("SELECT tree, note, keys, signed_at FROM platform_log_head ORDER BY tree", [])
            .Rows(row => new Tree(
                new(sql, row.GetString(0) == Sm3TreeHash.Instance.Name ? Sm3TreeHash.Instance : Sha256TreeHash.Instance),
                Encoding.UTF8.GetBytes(row.GetString(1)),
                row.GetString(2),
                DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3))
            ));
        // The size is read after the checkpoints, so that it includes every entry that they cover.
        Size = (long)sql("SELECT coalesce(max(place) + 1, 0) FROM platform_log_entry", []).ReadValue()!;
    }

    public long Size { get; }

    public IEnumerable<string> Trees => _trees.Select(static tree => tree.Tiles.Hash.Name);

    public DateTimeOffset? SignedAt => _trees.FirstOrDefault()?.SignedAt;

    /// <summary>The public keys as the last signer published them.</summary>
    public string Keys => string.Concat(_trees.Select(static tree => tree.Keys));

    /// <summary>The newest checkpoint of a tree as it is stored; null before the first.</summary>
    public byte[]? Note(string? hash) => Find(hash)?.Note;

    public SignedCheckpoint? Head(string? hash = null) =>
        Note(hash) is { } note && Checkpoint.TryRead(Encoding.UTF8.GetString(note, 0, note.AsSpan().IndexOf("\n\n"u8) + 1), out var head)
            ? new(head!, note)
            : null;

    public byte[] Entry(long index) =>
        _sql("SELECT entry FROM platform_log_entry WHERE place = $1", [index]).ReadValue() as byte[]
        ?? throw new EvidenceLogBrokenException($"Entry {index} of the log is missing.");

    /// <summary>Up to a few thousand entries, from one index up to a size.</summary>
    public List<(long Place, byte[] Bytes)> Entries(long from, long until) =>
        _sql("SELECT place, entry FROM platform_log_entry WHERE place >= $1 AND place < $2 ORDER BY place LIMIT 8192", [from, until])
            .Rows(row => (row.GetInt64(0), row.GetFieldValue<byte[]>(1)));

    public IReadOnlyList<TreeDigest> Inclusion(long index, long size, string? hash = null) => MerkleTree.Inclusion(Find(hash)!.Tiles, index, size);

    public IReadOnlyList<TreeDigest> Consistency(long older, long newer, string? hash = null) => MerkleTree.Consistency(Find(hash)!.Tiles, older, newer);

    private Tree? Find(string? hash) => _trees.Find(tree => tree.Tiles.Hash.Name == (hash ?? Sha256TreeHash.Instance.Name));
}
