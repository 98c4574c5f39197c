namespace Qingjian.Platform.Core.Storage;

/// <summary>Tells without reading it that a file is as it was: by length and time of its last change. Taken before the file is read.</summary>
public static class FileStamp
{
    /// <summary>Null for a file that is not there, and for one of SQLite with commits in its log.</summary>
    public static string? Of(string path) =>
        new FileInfo(path + "-wal") is { Exists: true, Length: > 0 } || new FileInfo(path) is not { Exists: true } file
            ? null
            : FormattableString.Invariant($"{file.Length} {file.LastWriteTimeUtc.Ticks}");
}
