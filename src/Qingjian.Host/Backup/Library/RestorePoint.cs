namespace Qingjian.Host.Backup.Library;

/// <summary>One moment of the whole house in a library. It names all its pieces and needs no other point.</summary>
/// <param name="Program">Version that made it.</param>
/// <param name="At">All that was answered before is in it.</param>
/// <param name="House">The first entry of its evidence log; null while there is none.</param>
internal sealed record RestorePoint(string Program, DateTimeOffset At, StorageKind Kind, string? House, IReadOnlyList<PointFile> Files)
{
    public long Bytes() => Files.Sum(file => file.Size);
}

/// <param name="Name">Its path in the data folder.</param>
/// <param name="Stamp">While the file in the house has this one, it need not be read again; null where it must.</param>
/// <param name="Pieces">Their names, in order.</param>
internal sealed record PointFile(string Name, long Size, string? Stamp, IReadOnlyList<string> Pieces);
