namespace Qingjian.Platform.Files.Media;

/// <summary>The files that the media server records, one for each path and minute.</summary>
public static class RecordingFiles
{
    /// <summary>Deletes files, the oldest first, until one may stay.</summary>
    /// <param name="folder">Contains one folder for each path.</param>
    /// <param name="prefix">Only the paths that begin with it count.</param>
    /// <param name="mayKeep">Decides from the write time of the oldest file and the total bytes of the remaining files.</param>
    public static void Trim(string folder, string prefix, Func<DateTimeOffset, long, bool> mayKeep)
    {
        var files = new DirectoryInfo(folder)
            .EnumerateDirectories(prefix + "*")
            .SelectMany(path => path.EnumerateFiles("*.mp4"))
            .Where(file => file.Exists)
            .OrderBy(file => file.LastWriteTimeUtc)
            .ToList();
        var total = files.Sum(file => file.Length);
        foreach (var file in files)
        {
            if (mayKeep(new DateTimeOffset(file.LastWriteTimeUtc), total))
                return;
            total -= file.Length;
            file.Delete();
        }
    }
}
