using Qingjian.Evidence.Tree;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Root of a Merkle tree (RFC 6962) over the digests of a batch: one evidence entry stands for all of them, and each can be shown to belong to
/// it.</summary>
public static class BatchRoot
{
    /// <param name="digests">SHA-256 digests, 64 hexadecimal digits each, in the order of the batch.</param>
    /// <returns>64 lower-case hexadecimal digits; for no digests, the hash of empty input.</returns>
    public static string Of(IEnumerable<string> digests)
    {
        ArgumentNullException.ThrowIfNull(digests);
        var hash = Sha256TreeHash.Instance;
        var edge = new CompactRange(hash);
        foreach (var digest in digests)
            edge.Add(hash.Leaf(Convert.FromHexString(digest)));
        return edge.Root().ToHex();
    }
}
