using System.Reflection;
using Qingjian.Evidence.Log;

namespace Qingjian.Host.Backup;

/// <summary>Which versions of the program worked on a data folder and since when: the file <c>versions</c> in it, a line each.</summary>
internal static class ProgramVersions
{
    /// <param name="Migrations">The number of migrations that this version knows; null in lines written by earlier versions.</param>
    internal sealed record Line(DateTimeOffset Since, string Version, int? Migrations = null);

    /// <summary>The version of this program, e.g. <c>0.1.0+4a11b5b1…</c>.</summary>
    public static string Current { get; } = typeof(ProgramVersions).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>Oldest first.</summary>
    public static IReadOnlyList<Line> Read(string folder) => [.. ReadText(folder).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ParseLine)];

    /// <summary>Appends the current version if a different version used the folder last. The line is on disk before the first migration runs, so a killed start
    /// leaves no unrecorded change. A version that has to refuse the data does not change them and is not recorded.</summary>
    public static void Note(string folder, DateTimeOffset since, MigrationState data)
    {
        if (data.Foreign.Count > 0 || Read(folder) is [.., var last] && last.Version == Current)
            return;
        var line = string.Create(CultureInfo.InvariantCulture, $"{since.UtcDateTime:O} {Current} {data.RanAt.Count + data.Waiting.Count}\n");
        Durable.Replace(Path.GetFullPath(PathOf(folder)), Encoding.UTF8.GetBytes(ReadText(folder) + line));
    }

    private static string ReadText(string folder) => File.Exists(PathOf(folder)) ? File.ReadAllText(PathOf(folder)) : "";

    private static Line ParseLine(string text)
    {
        var words = text.Split(' ');
        return new Line(ParseInstant(words[0]), words[1], words.Length > 2 ? int.Parse(words[2], CultureInfo.InvariantCulture) : null);
    }

    private static string PathOf(string folder) => Path.Combine(folder, "versions");

    private static DateTimeOffset ParseInstant(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);
}
