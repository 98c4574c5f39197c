namespace Qingjian.Host.Backup;

/// <summary>The progress of the backup that this process is making or checking.</summary>
/// <param name="checking">It is read back, not written.</param>
/// <param name="expectedBytes">The approximate total in bytes; null if unknown.</param>
internal sealed class BackupProgress(bool checking, long? expectedBytes)
{
    private long bytesDone;

    /// <param name="Checking">The backup is written and is being read back.</param>
    /// <param name="Bytes">Written or read so far.</param>
    /// <param name="Percent">The progress of this stage; null if the total is unknown.</param>
    internal sealed record View(bool Checking, long Bytes, int? Percent);

    public void Add(long bytes) => Interlocked.Add(ref bytesDone, bytes);

    public View ToView()
    {
        var bytes = Interlocked.Read(ref bytesDone);
        return new(checking, bytes, expectedBytes > 0 ? (int)Math.Min(99, 100 * bytes / expectedBytes.Value) : null);
    }
}
