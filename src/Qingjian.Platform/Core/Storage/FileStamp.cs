namespace Qingjian.Platform.Core.Storage;

/// <summary>Shows that a file is unchanged without reading it, by its length and last write time. Take the stamp before the file is read.</summary>
public static class FileStamp
{
    /// <summary>Null for a missing file, and for a SQLite file with commits in its write-ahead log.</summary>
    public static string? Of(string path) =>
        new FileInfo(path + "-wal") is { Exists: true, Length: > 0 } || new FileInfo(path) is not { Exists: true } file
            ? null
            : FormattableString.Invariant($"{file.Length} {file.LastWriteTimeUtc.Ticks}");
}
