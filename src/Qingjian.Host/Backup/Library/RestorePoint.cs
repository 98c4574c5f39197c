namespace Qingjian.Host.Backup.Library;

/// <summary>The whole installation at one moment, in a library. A restore point names all its pieces and needs no other point.</summary>
/// <param name="Program">Version of the program that made the point.</param>
/// <param name="At">The point includes every request answered before this time.</param>
/// <param name="House">Identifies the installation by the first entry of its evidence log; null while the log is empty.</param>
internal sealed record RestorePoint(string Program, DateTimeOffset At, StorageKind Kind, string? House, IReadOnlyList<PointFile> Files)
{
    public long Bytes() => Files.Sum(file => file.Size);
}

/// <param name="Name">Its path in the data folder.</param>
/// <param name="Stamp">While the installation's file has this stamp, it need not be read again; null if it must always be read.</param>
/// <param name="Pieces">The names of the file's pieces, in order.</param>
internal sealed record PointFile(string Name, long Size, string? Stamp, IReadOnlyList<string> Pieces);
