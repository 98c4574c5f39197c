using Qingjian.Evidence.Verification;
using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Backup;

/// <summary>Adds a restore point of a running installation to a library. A file that is unchanged since the previous point is not read, and of a changed file
/// only the new pieces are written.</summary>
internal sealed class TakePoint
{
    // File times are coarse: a file younger than this may be written again without its time changing.
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(2);
    private readonly List<PointFile> files = [];
    private readonly Dictionary<string, string?> stamps = [];
    private readonly Dictionary<string, PointFile> previousFiles;
    private readonly PieceStore pieces;
    private readonly DateTime began;
    private readonly CancellationToken ct;

    private TakePoint(PieceStore pieces, RestorePoint? last, DateTime began, CancellationToken ct) =>
        (this.pieces, previousFiles, this.began, this.ct) = (pieces, last?.Files.ToDictionary(file => file.Name) ?? [], began, ct);

    /// <returns>The point, its name, and the number of entries in its evidence log.</returns>
    public static async Task<(string Name, RestorePoint Point, long Entries)> AddTo(
        BackupLibrary library,
        MainDatabase database,
        IConfiguration settings,
        BackupOptions options,
        DateTimeOffset at,
        CancellationToken ct
    )
    {
        var (contents, firstLogEntry) = (new BackupContents(database, settings), await BackupContents.ReadFirstEntryId(database));
        using var scratch = new Scratch(database, options);
        var builder = new TakePoint(library.Pieces, library.FindLastPoint(firstLogEntry), Directory.GetLastWriteTimeUtc(scratch.Folder), ct);
        if (Path.Combine(database.Folder, DataVerification.LogFolder) is var log && Directory.Exists(log))
            Disk.DemandRoom(scratch.Folder, Disk.SizeOf(log));
        var entries = await contents.CopyLog(scratch.Folder);
        if (database.Kind == StorageKind.Postgres)
            await PostgresDump.StreamDump(settings["Storage:ConnectionString"]!, dump => builder.Put(PostgresDump.Name, dump), ct);
        else
            await builder.CopyChangedDatabases(database.Folder, scratch.Folder);
        foreach (var copy in Directory.GetFiles(scratch.Folder, "*", SearchOption.AllDirectories))
            builder.Put(Path.GetRelativePath(scratch.Folder, copy), copy);
        contents.CopyFilesAndKeys(
            (name, path) =>
            {
                if (!builder.TryReuseFile(name, [new(path)]))
                    builder.Put(name, path);
            }
        );
        if (!database.Shared && builder.HasLostAllKeys())
            throw new DataFolderException("上一份备份中的密封密钥已全部不在数据目录里，数据目录可能丢失过。为保住完整的备份，不再写入新的；请按备份手册恢复。");
        var point = new RestorePoint(
            ProgramVersions.Current,
            at,
            database.Kind,
            firstLogEntry,
            [.. builder.files.OrderBy(file => file.Name, StringComparer.Ordinal)]
        );
        return (library.Add(point, ct), point, entries);
    }

    // On PostgreSQL the rows outlive the data folder, and a program that starts on an empty folder makes new keys. Its restore points would hide the complete
    // ones.
    private bool HasLostAllKeys() =>
        previousFiles.Keys.Where(name => name.StartsWith(BackupContents.SealingKeys, StringComparison.Ordinal)).ToHashSet() is { Count: > 0 } keys
        && !files.Exists(file => keys.Contains(file.Name));

    // Only SQLite may open its files: closing another handle to one would drop the locks of the whole program.
    private async Task CopyChangedDatabases(string folder, string to)
    {
        using var moment = await EmbeddedMoment.Take(folder, ct);
        moment.CopyTo(to, name =>
        {
            ct.ThrowIfCancellationRequested();
            // Inspect the write-ahead log first: data that leave it between the two inspections then show in the database file. An empty log is ignored,
            // because every reader creates one.
            var log = new FileInfo(Path.Combine(folder, $"{name}-wal")) is { Exists: true, Length: > 0 } filled ? filled : null;
            var file = new FileInfo(Path.Combine(folder, name));
            if (TryReuseFile(name, log is null ? [file] : [log, file]))
                return false;
            Disk.DemandRoom(to, file.Length + (log?.Length ?? 0));
            return true;
        });
    }

    // Reuses the file's entry from the previous point if the file is unchanged.
    private bool TryReuseFile(string name, FileInfo[] parts)
    {
        var settled = parts.All(part => part.Exists && part.LastWriteTimeUtc < began - SettleTime);
        stamps[name] = settled ? string.Join(' ', parts.Select(part => $"{part.Length}@{part.LastWriteTimeUtc.Ticks}")) : null;
        if (!settled || !previousFiles.TryGetValue(name, out var old) || old.Stamp != stamps[name] || !old.Pieces.All(pieces.Has))
            return false;
        files.Add(old);
        return true;
    }

    private void Put(string name, string path)
    {
        using var content = File.OpenRead(path);
        Put(name, content);
    }

    private void Put(string name, Stream content)
    {
        var (written, size) = pieces.Put(content, ct);
        files.Add(new PointFile(name, size, stamps.GetValueOrDefault(name), written));
    }
}
