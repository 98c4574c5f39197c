using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Tree;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Read access to the log, wherever it is stored. Its members are those of <see cref="TransparencyLog"/>; proofs are given for sizes that were
/// signed.</summary>
internal interface ISignedLog
{
    long Size { get; }

    IEnumerable<string> Trees { get; }

    SignedCheckpoint? Head(string? hash = null);

    byte[] Entry(long index);

    IReadOnlyList<TreeDigest> Inclusion(long index, long size, string? hash = null);

    IReadOnlyList<TreeDigest> Consistency(long older, long newer, string? hash = null);
}

/// <summary>The log in the data folder.</summary>
internal sealed class FolderLog(TransparencyLog log) : ISignedLog
{
    public long Size => log.Size;

    public IEnumerable<string> Trees => log.Trees;

    public SignedCheckpoint? Head(string? hash = null) => log.Head(hash);

    public byte[] Entry(long index) => log.Entry(index);

    public IReadOnlyList<TreeDigest> Inclusion(long index, long size, string? hash = null) => log.Inclusion(index, size, hash);

    public IReadOnlyList<TreeDigest> Consistency(long older, long newer, string? hash = null) => log.Consistency(older, newer, hash);
}
